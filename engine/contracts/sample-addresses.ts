/** The only chain on which the sample consumers can be created. */
export const SAMPLE_CONSUMERS_CHAIN = 'eip155:31337'

/** The sample consumers on the local chain. Their addresses follow from their bytecode, so they are the same in every installation. */
export const SAMPLE_CONSUMERS = {
  upkeep: '0xb985cc9e9ec8cb5369e21aa61ee6a9e42a163116',
  functions: '0x28003453e47b09ee7c11d21d958de84854ae44bd',
  operator: '0xfd08ba199cd2e362aa33489dae80ad993036233b',
  anyApi: '0xc4e23e5cd4ed47f8f0ae770bd32c31b88df1c80a',
  vrf: '0x85054adc17f714977c04934298aebc40ce48ff80',
  cre: '0x6f2606cf6d45fd9b659c10afb7d431e0f79b6971',
  payout: '0x2433bd2c8a251c733ece82366983adb4d2dd7928',
} as const

/**
 * The demo token on the local chain, and what prices it. The demo market lists the token as DEMO, at the pools’ price of 0.001 ETH. The
 * vault’s asset is `weth`.
 */
export const DEMO_CONTRACTS = {
  factory: '0x70d4d9814688d980bc18344acd439a426c0f3b9f',
  token: '0xf05c79ad99f82c9c1ffb4812fe4422ec8ddef4b3',
  weth: '0xd31eab7d455f524dcadac2e489e27c388b1cd065',
  /** The pools of the token and `weth`, with fees of 0.3 % and 0.05 %. */
  pools: ['0x29d56b4aee43412d19707fb1f0e029e0b9ea5246', '0x921954ff6cc9115338bcdc53fed92125672bb3bf'],
  vault: '0x7c58c6a974bb69c7db045f72830f5248428be4b5',
} as const

/** The JavaScript in the Functions sample’s requests. `args[0]` is a symbol, and the response is its price as a `uint256` with 8 decimals. */
export const SAMPLE_FUNCTIONS_SOURCE = `const url = \`https://api.exchange.coinbase.com/products/\${args[0]}-USD/ticker\`
const { data } = await Functions.makeHttpRequest({ url })
return Functions.encodeUint256(Math.round(data.price * 1e8))`

/**
 * The job id in the Any API sample’s requests, which carry it as 32 bytes of text. They have data version 1 and the parameter `symbol`, and
 * the answer is its price as a `uint256` with 8 decimals.
 */
export const SAMPLE_JOB_ID = '5a3b1e0c7d2f4e6a8b9c0d1e2f3a4b5c'

/** The workflow whose reports the CRE sample accepts. It reads a report’s first word as a price with 8 decimals. */
export const SAMPLE_CRE_WORKFLOW = { name: 'sample-price', owner: '0x1111111111111111111111111111111111111111' } as const

/** The token that test Safes pay on the local chain. It gets its code with the first of them. */
export const TEST_TOKEN = { address: '0x0000000000000000000000000000000000001234', decimals: 6 } as const

/** Returns the address of a test Safe, by a number of 32 bits. The templates name number 0. Nobody can have a key or a contract there. */
export const testSafeAddress = (n: number): `0x${string}` => `0x${n.toString(16).padStart(36, '0')}5afe`

/** Whether an address on a chain is a test Safe. Another chain with the local chain’s id has none. */
export const isTestSafe = ({ id, local }: { id: string; local: boolean }, address: string): boolean =>
  local && id === SAMPLE_CONSUMERS_CHAIN && /^0x0{28}[\da-f]{8}5afe$/i.test(address)
