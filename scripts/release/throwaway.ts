export const LOCAL_CHAIN = 'eip155:31337'

/** The credentials of a recorded installation. They are public, and protect nothing but its local chain. */
export const THROWAWAY = {
  accessToken: 'released-throwaway-access-token',
  backupPassphrase: 'released throwaway passphrase',
  secret: { name: 'WEBHOOK', value: 'throwaway-webhook-secret' },
  sealedSecret: { name: 'PRICE_API_KEY', value: 'demo-api-key' },
  owner: {
    key: '0xc7c8170a6b8faf682bf7ca12d4af3f9109dcf97801c123aadbb422d95fc31428',
    address: '5GaeppmsJb8Azbq6RUfMAXgxZa5nXzK132ZaKHKAHMy2iLuG',
    seed: '3decf638cae4d38481ea4208e4b4da355d89913bbb2fc9c8a0f1a5a74df7b307',
  },
  sender: { seed: 'b947aa51c85bca2941a4346587beb1564ef147a4258932a94ec6de0354ab57d6' },
  newOwner: { seed: 'dcfe7bed2274c4ba4dde72e1185c0365da8e253b1ed20790070c4c0da903772f' },
  nextOwner: { seed: '6bd7742dcee1e4852858a6f0900133dbc5adad201f51cfac6633303b4250aacb' },
  approvers: [
    { seed: '5e0b355ed88222fa8c551fdc7fa206f12b3a701d7c42cef4817d9f22bb92c840' },
    { seed: '79d23197a2b798e0e5bfad4c6b2eac1231738008d3fe33e8640a6eb22fbd95ef' },
    { seed: '01e2866d3fbfa84617805c0c5c2fbeb369047d71441b7c1e964dbd0a5a99292c' },
  ],
} as const
