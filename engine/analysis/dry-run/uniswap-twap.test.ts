import { encodeAbiParameters, getCreate2Address, keccak256, parseAbiParameters } from 'viem'
import { expect, it } from 'vitest'
import { fakePool, fakeToken } from '../../../bricks/kit/onchain/fake-chain.fixture'
import { templateFile } from '../../workflow/graph/custom/custom.fixture'
import { runOnContracts } from './contract-template.fixture'
import { SAMPLE_NOW_MS as NOW_MS } from './sample/responses'

const [USDC, WETH] = ['0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48', '0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2'] as const
// The factory and the hash are those of deploys.md and PoolAddress.sol in Uniswap/v3-periphery. The salt has token0 first.
const POOL = getCreate2Address({
  from: '0x1F98431c8aD98523631AE4a59f267346ea31F984',
  salt: keccak256(encodeAbiParameters(parseAbiParameters('address, address, uint24'), [USDC, WETH, 500])),
  bytecodeHash: '0xe34f199b19b2b4f47f68442619d555527d244f78a3297ea89325f843f87b8b54',
})
const MINUTE_MS = 60_000
const DEEP = 3e18

interface Market {
  /** The price of WETH in USDC. */
  price?(timeMs: number): number
  liquidity?(timeMs: number): number
  /** The pool’s whole USDC and WETH. */
  balances?: [number, number]
  historyMs?: number
}

function run({ price = () => 3000, liquidity = () => DEEP, balances = [6e7, 2e4], historyMs = 86_400_000 }: Market, values = {}) {
  return runOnContracts('uniswap-v3', values, {
    [POOL]: fakePool({ tokens: [USDC, WETH], price: (timeMs) => 1e12 / price(timeMs), liquidity, historyMs: () => historyMs }),
    [USDC]: fakeToken('USDC', 6, () => balances[0]),
    [WETH]: fakeToken('WETH', 18, () => balances[1]),
  })
}

const stepAt = (minutesAgo: number, before: number, after: number) => (timeMs: number) =>
  timeMs < NOW_MS - minutesAgo * MINUTE_MS ? before : after

it('reads the factory’s USDC/WETH pool, in which WETH is token1', async () => {
  expect(templateFile('uniswap-v3').nodes[1].config.sources).toMatchObject([
    { contract: POOL, baseToken: { address: WETH, index: 1 }, quoteToken: { address: USDC, index: 0 } },
  ])
  expect((await run({})).written).toBeCloseTo(3000, 0)
})

it.each<[string, Market, string]>([
  ['its liquidity left a week ago', { liquidity: () => 0, balances: [0, 0] }, 'holds tokens worth 0 USDC'],
  ['only uncollected tokens are left in it', { liquidity: () => 0 }, 'min depth'],
  ['those are left at a price below the reference', { liquidity: () => 0, price: () => 1000 }, 'min depth'],
  ['its history is shorter than the window', { historyMs: 10 * MINUTE_MS }, 'history is shorter'],
])('writes nothing, and says why, if %s', async (_, market, words) => {
  const { written, reason } = await run(market)
  expect(written).toBeUndefined()
  expect(reason).toContain(words)
})

it.each([
  ['keeps its liquidity', DEEP],
  ['falls below its min depth', DEEP / 100],
])('follows a fall of 85 %% within the window if the pool %s', async (_, left) => {
  const after = async (minutes: number) =>
    (await run({ price: stepAt(minutes, 3000, 450), liquidity: stepAt(minutes, DEEP, left) })).written
  expect(await after(5)).toBeLessThan(3000)
  expect(await after(20)).toBeLessThan(900)
  expect(await after(31)).toBeCloseTo(450, 0)
  expect(await after(600)).toBeCloseTo(450, 0)
})

it('follows a smaller fall of a thin pool from the form’s reference price', async () => {
  const market = { price: () => 2000, liquidity: () => DEEP / 100 }
  expect((await run(market)).written).toBeUndefined()
  expect((await run(market, { referencePrice: '3000' })).written).toBeCloseTo(2000, 0)
})

it('averages over the form’s window', async () => {
  expect((await run({ price: stepAt(11, 3000, 2000) }, { windowMs: 10 * MINUTE_MS })).written).toBeCloseTo(2000, 0)
})
