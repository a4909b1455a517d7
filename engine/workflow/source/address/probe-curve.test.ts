import { expect, it } from 'vitest'
import { mockCurvePool } from '../../../../bricks/kit/onchain/curve-pool.fixture'
import { addressOf, fakeChain, fakeToken } from '../../../../bricks/kit/onchain/fake-chain.fixture'
import { fakeHttp } from '../../../../bricks/kit/run-brick.fixture'
import { probeAddress } from '.'
import { knownChain } from './known-chains'

const NOW_MS = Date.UTC(2027, 0, 3)
const USDC = knownChain('eip155:1').coins[0].address
const [TKN, OTHER, POOL] = [1, 2, 3].map(addressOf)
const NATIVE = '0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE'

/** `views` add to the mock’s functions, or replace them. */
function probe(coins: string[], { views = {}, query = {}, ...options } = {}) {
  const mock = mockCurvePool({ decimals: coins.map((coin) => (coin === USDC ? 6 : 18)), ...options })
  const pool = { 'coins(uint256)': ([at]) => coins[at] && BigInt(coins[at]), ...mock.views, ...views }
  const contracts = { [POOL]: pool, [USDC]: fakeToken('USDC', 6), [TKN]: fakeToken('TKN'), [OTHER]: fakeToken('OTHER') }
  const host = { chain: fakeChain(contracts, () => NOW_MS), http: fakeHttp(() => ({ status: 404 })).http }
  return probeAddress({ chain: 'eip155:1', address: POOL, ...query }, { host, nowMs: NOW_MS })
}

it('confirms the coins, the rate and the depth of a pool', async () => {
  const [candidate] = (await probe([USDC, TKN], { rates: [1, 1.25] })).candidates
  expect(candidate).toMatchObject({
    isSelected: true,
    summary: '1 TKN = 1.25 USDC. About 530,000 USDC moves it by 2\u00a0%. Its average takes 10\u00a0min to show half of a move.',
    entry: { baseToken: { index: 1 }, quoteToken: { index: 0, decimals: 6 }, minDepth: '53000', confirmed: { rate: '1.25' } },
  })
})

it('warns that the first coin cannot be seen to lose more than half', async () => {
  expect((await probe([TKN, USDC])).candidates[0].warnings.join()).toContain('cannot show TKN losing more than half')
})

it('asks which of several unknown coins to price, and takes any other as its quote', async () => {
  expect(await probe([USDC, TKN, OTHER])).toMatchObject({ candidates: [], questions: [{ field: 'token' }] })
  const { candidates } = await probe([USDC, TKN, OTHER], { query: { token: OTHER, quote: 'TKN' } })
  expect(candidates[0].entry).toMatchObject({ baseToken: { index: 2 }, quoteToken: { index: 1 }, quote: 'TKN' })
})

it('reads an older pool of the chain’s own coin', async () => {
  const views = { 'version()': () => ({ text: 'v6.0.1' }) }
  const { candidates } = await probe([NATIVE, TKN], { isLegacy: true, views, query: { token: TKN, quote: 'ETH' } })
  expect(candidates[0].entry).toMatchObject({ name: 'Curve TKN/ETH', isLegacy: true, confirmedPrice: '1' })
})

it.each([
  ['has no average price', { views: { 'price_oracle(uint256)': () => undefined } }],
  ['is a crypto pool', { views: { 'gamma()': () => 1n } }],
  ['one block can move without limit', { isLegacy: true, views: { 'version()': () => ({ text: 'v6.0.0' }) } }],
  ['averages its price over 1', { views: { 'ma_exp_time()': () => 60n } }],
  ['heading for 2, but the pool trades at 1', { views: { 'last_price(uint256)': () => 2n * 10n ** 18n } }],
  ['has no liquidity', { size: 0 }],
])('refuses a pool with the reason “%s”', async (reason, options) => {
  await expect(probe([USDC, TKN], options)).rejects.toThrow(reason)
})

it('confirms no price from an average that is far from the pool’s trades', async () => {
  await expect(probe([TKN, USDC], { views: { 'price_oracle(uint256)': () => 195n * 10n ** 16n } })).rejects.toMatchObject({
    code: 'pool_average_wrong',
  })
})
