import { readFileSync } from 'node:fs'
import {
  encodeAbiParameters,
  encodeErrorResult,
  encodeFunctionData,
  getCreate2Address,
  keccak256,
  parseAbi,
  parseAbiParameters,
} from 'viem'
import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { HttpRequest } from '../../../bricks/kit'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { applyParameters, withParameters } from '../../workflow/graph/parameters/apply-parameters'
import { dryCommittee } from './dry-committee'
import { dryRun } from './dry-run'
import { sampleData } from './sample/sample-data'

const read = (folder: string) => JSON.parse(readFileSync(`public/${folder}/uniswap-v3.json`, 'utf8'))
const template = withParameters(graphSchema.parse(read('templates')), read('template-parameters'))
const catalogue = catalogueOf(bricks)
const abi = parseAbi(['function observe(uint32[] secondsAgos)', 'error Error(string)'])

/** Runs the template against a pool that gives this JSON-RPC answer. */
async function run(values: Record<string, string | number>, answer: object) {
  const parsed = applyParameters(template, { min: '0', ...values })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed))
  const calls: unknown[] = []
  async function request(sent: HttpRequest) {
    const { method, params } = JSON.parse(sent.body ?? '')
    if (method !== 'eth_call') return sampleData.httpOf('').request(sent)
    calls.push(params)
    return { status: 200, headers: {}, body: JSON.stringify(answer), receivedAtMs: sampleData.clock.nowMs() }
  }
  const committee = { members: dryCommittee('twap', 4), rosterSize: 1000, seed: 'twap' }
  const result = await dryRun({ graph: parsed.graph, catalogue, ...committee, ...sampleData, httpOf: () => ({ request }), tick: () => 0 })
  return { ...result, calls }
}

const cumulatives = (...ticks: number[]) => ({
  result: encodeAbiParameters(parseAbiParameters('int56[], uint160[]'), [ticks.map(BigInt), [10n, 20n]]),
})

it('reads the factory’s USDC/WETH pool, in which WETH is token1, at one block', async () => {
  const [usdc, weth] = ['0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48', '0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2'] as const
  // The factory and the hash are those of deploys.md and PoolAddress.sol in Uniswap/v3-periphery. The salt has token0 first.
  const pool = getCreate2Address({
    from: '0x1F98431c8aD98523631AE4a59f267346ea31F984',
    salt: keccak256(encodeAbiParameters(parseAbiParameters('address, address, uint24'), [usdc, weth, 500])),
    bytecodeHash: '0xe34f199b19b2b4f47f68442619d555527d244f78a3297ea89325f843f87b8b54',
  })
  const { calls, report } = await run({}, cumulatives(0, 196_256 * 1800))
  expect(report?.slots).toHaveLength(1)
  expect(new Set(calls.map((call) => JSON.stringify(call))).size).toBe(1)
  expect(calls[0]).toMatchObject([{ to: pool.toLowerCase(), data: encodeFunctionData({ abi, args: [[1800, 0]] }) }, expect.anything()])
})

// The first two vectors are from OracleLibrary.spec.ts in Uniswap/v3-periphery.
it.each([
  [3, 12, 12, '0'],
  [4, -10, -12, '-1'],
  [4, -10, -18, '-2'],
  [4, 10, 17, '1'],
])('rounds the mean tick of %i seconds from %i to %i down to %s', async (window, from, to, tick) => {
  const { steps } = await run({ window, quoteDecimals: 18 }, cumulatives(from, to))
  expect(steps.tick?.outputs).toEqual({ result: tick })
})

// The vectors are from priceTickConversions.test.ts in Uniswap/v3-sdk.
it.each([
  [-74_959, 'token1', 18, 18, 1800],
  [-74_959, 'token0', 18, 18, 0.00055556],
  [74_959, 'token0', 18, 18, 1800],
  [-276_225, 'token0', 18, 6, 1.01],
  [-276_225, 'token1', 6, 18, 0.99015],
  [-276_423, 'token1', 6, 18, 1.0099],
])('at tick %i prices %s with %i and %i decimals at %d', async (tick, baseToken, baseDecimals, quoteDecimals, price) => {
  const { report } = await run({ baseToken, baseDecimals, quoteDecimals }, cumulatives(0, tick * 1800))
  const written = Number(`0x${report?.slots[0]?.payload.slice(10, 74)}`) / 1e18
  expect(Number(written.toPrecision(5))).toBe(price)
})

it('writes nothing, and shows the reason, if the pool’s history is shorter than the window', async () => {
  const data = encodeErrorResult({ abi, errorName: 'Error', args: ['OLD'] })
  const { report, reason } = await run({}, { error: { code: 3, message: 'execution reverted: OLD', data } })
  expect(report).toBeNull()
  expect(reason?.message).toContain('OLD')
})
