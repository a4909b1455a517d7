import { encodeAbiParameters, stringToHex, toFunctionSelector } from 'viem'
import { describe, expect, it } from 'vitest'
import { chainOverHttp } from '../../engine/protocol/observe/chain-reads'
import { chainDefaultOf, FINALITY_METHOD } from '../kit/chains/chain-finality'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import feedRead from '.'

const nowS = 1_795_357_900n
const proxy = `0x${'f1'.repeat(20)}`
const aggregator = `0x${'f2'.repeat(20)}`

/** JSON-RPC responses by function name. Every other function reverts. */
type Contract = Record<string, object>

const words = (...values: bigint[]) => ({
  result: `0x${values.map((value) => BigInt.asUintN(256, value).toString(16).padStart(64, '0')).join('')}`,
})
const text = (value: string) => ({ result: encodeAbiParameters([{ type: 'string' }], [value]) })
const round = (answer: bigint, id = 9n, answeredIn = id) => words(id, answer, nowS, nowS, answeredIn)
const revert = { error: { code: 3, message: 'execution reverted' } }
const link = { aggregator: words(BigInt(aggregator)) }
const limits = (min: bigint, max: bigint) => ({ minAnswer: words(min), maxAnswer: words(max) })

function read(own: Contract, behind: Contract = {}, config: Record<string, unknown> = {}) {
  const feed = { latestRoundData: round(300_000n), decimals: words(2n), description: text('ETH / USD'), ...own }
  const { http } = fakeHttp(({ body }) => {
    const { method, params } = JSON.parse(body ?? '')
    const block = { result: { number: '0x64', hash: `0x${'0b'.repeat(32)}`, timestamp: `0x${nowS.toString(16)}` } }
    if (method === FINALITY_METHOD) return { body: JSON.stringify({ result: chainDefaultOf() }) }
    if (method !== 'eth_call') return { body: JSON.stringify(block) }
    const functions = Object.entries(params[0].to === proxy ? feed : behind)
    return { body: JSON.stringify(functions.find(([name]) => toFunctionSelector(`${name}()`) === params[0].data)?.[1] ?? revert) }
  })
  return runBrick(feedRead, { config: { contract: proxy, ...config }, chain: chainOverHttp(http) })
}

describe('the value is read without a note', () => {
  it.each<[string, Contract, Contract?]>([
    ['without limits', {}],
    ['just inside the limits', link, limits(299_999n, 300_001n)],
    ['with limits that are not set', limits(0n, 0n)],
    ['with the largest uint256 as the maximum', limits(1n, 2n ** 256n - 1n)],
    ['from an adapter that rescales its aggregator', link, { ...limits(1n, 10_000n), latestRoundData: round(3000n) }],
    ['without round ids', { latestRoundData: round(300_000n, 0n) }],
    ['without answeredInRound', { latestRoundData: round(300_000n, 9n, 0n) }],
    ['with an API3 name', { description: text(''), dapiName: { result: stringToHex('ETH/USD', { size: 32 }) } }],
    ['when Nethermind reports the revert', { minAnswer: { error: { code: -32015, message: 'VM execution error.', data: 'revert' } } }],
    ['when a fallback function returns nothing', { minAnswer: { result: '0x' } }],
  ])('%s', async (_name, own, behind) => {
    expect(await read(own, behind)).toMatchObject({ outputs: { value: { amount: '3000' } }, reasons: [] })
  })
})

it.each([revert, text(''), text('My feed')])('notes that the pair was not checked for the description %j', async (description) => {
  expect(await read({ description })).toMatchObject({
    outputs: { value: { amount: '3000' } },
    reasons: [expect.stringContaining('ETH/USD was not checked')],
  })
})

describe('the feed is refused', () => {
  const outage = { error: { code: -32603, message: 'internal error' } }
  it.each<[string, string, Contract, Contract?]>([
    ['at the floor of its aggregator', 'feed_at_limit', link, limits(300_000n, 10n ** 9n)],
    ['at the ceiling of its aggregator', 'feed_at_limit', link, limits(1n, 300_000n)],
    ['below its own floor', 'feed_at_limit', limits(300_001n, 10n ** 9n)],
    ['as an exchange rate', 'feed_other_pair', { description: text('cbETH-ETH Exchange Rate') }],
    ['by its Chronicle name', 'feed_other_pair', { description: revert, wat: { result: stringToHex('BTC/USD', { size: 32 }) } }],
    ['with the answer of an earlier round', 'feed_incomplete', { latestRoundData: round(1n, 9n, 8n) }],
    ['without an update time', 'feed_incomplete', { latestRoundData: words(0n, 1n, 0n, 0n, 0n) }],
    ['if the node fails for the name', 'rpc_error', { description: outage }],
    ['if the node fails for the aggregator', 'rpc_error', { aggregator: outage }],
    ['if the node fails for a limit', 'rpc_error', link, { minAnswer: outage }],
    ['if the node returns null for a limit', 'rpc_error', { maxAnswer: { result: null } }],
  ])('%s', async (_name, code, own, behind) => {
    await expect(read(own, behind)).rejects.toMatchObject({ code })
  })
  it('near a limit only with a margin, and never if the check is off', async () => {
    const near = limits(280_000n, 10n ** 9n)
    await expect(read(near, {}, { limitMargin: '10' })).rejects.toMatchObject({ code: 'feed_at_limit' })
    expect((await read(near, {}, { limitMargin: '10', checkLimits: false })).outputs).toHaveProperty('value')
  })
})
