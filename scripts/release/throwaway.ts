export const LOCAL_CHAIN = 'eip155:31337'

/** The credentials of a recorded installation. They are public, and protect nothing but its local chain. */
export const THROWAWAY = {
  accessToken: 'released-throwaway-access-token',
  backupPassphrase: 'released throwaway passphrase',
  secret: { name: 'WEBHOOK', value: 'throwaway-webhook-secret' },
  owner: {
    key: '0xc7c8170a6b8faf682bf7ca12d4af3f9109dcf97801c123aadbb422d95fc31428',
    address: '5GaeppmsJb8Azbq6RUfMAXgxZa5nXzK132ZaKHKAHMy2iLuG',
    seed: '3decf638cae4d38481ea4208e4b4da355d89913bbb2fc9c8a0f1a5a74df7b307',
  },
} as const
