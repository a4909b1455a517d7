import { encodeAbiParameters, parseAbiParameters, toFunctionSelector } from 'viem'
import { describe, expect, it } from 'vitest'
import type { HttpRequest } from '../../../bricks/kit'
import { chainDefaultOf, FINALITY_METHOD } from '../../../bricks/kit/chains/chain-finality'
import { tried } from '../job/try-job.fixture'
import { ADDRESS, draft } from './sentence.fixture'

const CONTRACT = '0x5FbDB2315678afecb367f032d93F642f64180aa3'
const TOKEN = { chain: 'Base', token: CONTRACT, tokenDecimals: '6' }
const NOW_S = 1_795_357_920

const words = (...numbers: (number | bigint)[]) => `0x${numbers.map((word) => word.toString(16).padStart(64, '0')).join('')}`

/** An RPC node whose contracts return these results, by function. Any other call reverts, and every account holds 2.5 ETH. */
const node = (results: Record<string, string>) => ({
  '': ({ body = '' }: HttpRequest) => {
    const { id, method, params } = JSON.parse(body)
    if (method === FINALITY_METHOD) return { result: chainDefaultOf() }
    const block = { number: '0x1', hash: `0x${'ab'.repeat(32)}`, timestamp: `0x${NOW_S.toString(16)}` }
    const called = () => Object.entries(results).find(([name]) => params[0].data.startsWith(toFunctionSelector(name)))?.[1]
    const result = method === 'eth_call' ? called() : method === 'eth_getBalance' ? `0x${(25n * 10n ** 17n).toString(16)}` : block
    return { jsonrpc: '2.0', id, ...(result ? { result } : { error: { code: 3, message: 'execution reverted' } }) }
  },
})

describe('a dry run of a drafted workflow', () => {
  it.each<[string, Record<string, string>, string | undefined]>([
    ['call performUpkeep when checkUpkeep is true', { 'checkUpkeep(bytes)': words(1, 64, 32, 9) }, 'performUpkeep(bytes)'],
    ['call performUpkeep when checkUpkeep is true', { 'checkUpkeep(bytes)': words(0, 64, 0) }, undefined],
    ['call harvest() when canHarvest() is true', { 'canHarvest()': words(1) }, 'harvest()'],
    ['call harvest() when canHarvest() is true', { 'canHarvest()': words(0) }, undefined],
    ['if paused() is not true run tend()', { 'paused()': words(0) }, 'tend()'],
    ['if paused() is false run tend()', { 'paused()': words(1) }, undefined],
    ['call tend() unless paused() is true', { 'paused()': words(0) }, 'tend()'],
    ['call tend() if not paused()', { 'paused()': words(1) }, undefined],
    ['call harvest() when pending() is above 100', { 'pending()': words(100_000_001) }, 'harvest()'],
    ['call harvest() when pending() is above 100', { 'pending()': words(100_000_000) }, undefined],
  ])('calls the contract only when it is due: %s', async (text, results, call) => {
    const { result } = await tried(draft(text, { contract: CONTRACT, decimals: '6' }), node(results))
    expect([result.ok, result.report?.slots[0]?.payload.slice(0, 10)]).toEqual([true, call && toFunctionSelector(call)])
  })

  it.each([
    [`write the USDC balance of ${ADDRESS} hourly`, TOKEN, 50_025_000_000n],
    [`write the balance of ${ADDRESS} hourly`, {}, 250_000_000n],
    ["mirror Chainlink's BTC/USD feed hourly", { feed: CONTRACT, feedChain: 'Ethereum' }, 9_600_000_000_000n],
  ])('writes the value that it reads: %s', async (text, answers, written) => {
    const results = {
      'balanceOf(address)': words(500_250_000),
      'latestRoundData()': words(7, 96_000_000_000, NOW_S, NOW_S, 7),
      'decimals()': words(6),
      'description()': encodeAbiParameters(parseAbiParameters('string'), ['BTC / USD']),
    }
    expect((await tried(draft(text, answers), node(results))).words).toEqual([written])
  })

  it.each([
    [
      `slack when ${ADDRESS} sends at least 5000 USDC`,
      /USDC transfer of at least 5000: 5000 USDC, from 0x70997970\w+, to 0x\w+, transaction 0x/,
    ],
    [`slack when the USDC balance of ${ADDRESS} is below 500`, /The USDC balance of 0x7099…79C8 is below 500: [\d.]+ USDC/],
  ])('sends a message for the trigger’s sample: %s', async (text, message) => {
    expect(JSON.stringify((await tried(draft(text, TOKEN))).result)).toMatch(message)
  })
})

it.each([
  ['setPrice(uint256 price)', true],
  ['setAmount(uint256 amount)', true],
  ['withdraw(uint256)', false],
  ['sell(uint256 amount)', false],
])('passes a watched price to %s: %s', (signature, isWired) => {
  const { graph } = draft('write ETH/USD to my contract every hour', { signature, contract: ADDRESS })
  expect(graph?.nodes.some(({ brick }) => brick === 'contract-write') ?? false).toBe(isWired)
})
