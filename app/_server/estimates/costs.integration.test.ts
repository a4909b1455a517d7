import { expect, test } from 'vitest'
import type { ChainInfo, DeploymentTarget } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { GLAMSTERDAM_SCHEDULE, mapSchedule, PRAGUE_SCHEDULE } from '@/engine/protocol/settle/gas-schedule'
import { bundleOf, feedGraph } from '@/engine/runtime/testing/installation.fixture'
import type { Chain } from '@/engine/server'
import { NO_SURCHARGES, surchargesOf } from '@/engine/server'
import { payListGraph, payListSettings, TOKEN } from '@/engine/workflow/compile/safe-calls.fixture'
import { costsOf } from './costs'

const chain = (id: string, gasPriceWei: string | null, coinUsd: string | null = null): ChainInfo => ({
  id,
  gasPriceWei,
  coinUsd,
  name: id,
  symbol: 'ETH',
  local: false,
  blockTimeMs: 2_000,
  anchor: '0x',
  feedFactory: '0x',
  samples: [],
  finality: { tag: 'latest', confirmations: 1, timeoutMs: 1 },
  secondAnchor: null,
  deliveryMultiplier: 1,
  publicRpcUrl: null,
  state: 'up',
  problem: null,
  head: null,
  relayer: null,
})
const target = (on: string, state: 'absent' | 'empty'): DeploymentTarget => ({
  node: 'write',
  slot: 0,
  interface: 'feed',
  chain: on,
  chainName: on,
  address: '0x',
  forwarder: '0x',
  feed: { decimals: 8, description: 'ETH/USD', now: { state }, writeGapMs: null },
})
const every = (minutes: number): Graph =>
  feedGraph('https://api.example.com', { brick: 'cron', config: { expression: `*/${minutes} * * * *`, timeZone: 'UTC' } })
const writing = {
  content: bundleOf(every(30)).content,
  n: 7,
  runsPerDay: 48,
  isUpgrade: false,
  surcharges: new Map([
    ['eip155:1', NO_SURCHARGES],
    ['eip155:2', NO_SURCHARGES],
  ]),
}

test('the first write pays for its feed and its committee too, and a month for a committee a day', () => {
  const [cost] = costsOf({ ...writing, targets: [target('eip155:1', 'absent')] }, [
    chain('eip155:1', '1000000000', '3000'),
    chain('eip155:2', '1'),
  ])
  expect(cost).toMatchObject({ chain: 'eip155:1', coinUsd: '3000', gasPerWrite: 125_000, gasPerFirstWrite: 898_000 })
  expect(cost).toMatchObject({ weiPerWrite: '125000000000000', weiPerFirstWrite: '898000000000000', weiPerDayAtMost: '6000000000000000' })
  expect(cost?.weiPerMonthAtMost).toBe(String(30n * (48n * 125_000n + 130_000n) * 1_000_000_000n))
  // Nothing keeps a run from writing.
  expect(cost?.weiPerMonthAtLeast).toBe(cost?.weiPerMonthAtMost)
})

test('a new version that keeps its feed pays for a committee and a value', () => {
  const [cost] = costsOf({ ...writing, isUpgrade: true, targets: [target('eip155:1', 'empty')] }, [chain('eip155:1', '1')])
  expect(cost?.gasPerFirstWrite).toBe(130_000 + 125_000)
})

test.each([
  ['before', PRAGUE_SCHEDULE, 132_000],
  ['after', GLAMSTERDAM_SCHEDULE, 410_000],
])('a Safe’s list is quoted with all of its 16 items %s Glamsterdam, and has no minimum', (_, schedule, measuredPerItem) => {
  const graph = payListGraph('https://api.example.com')
  graph.nodes[0] = { ...graph.nodes[0], brick: 'cron', config: { expression: '0 * * * *' } }
  const safe = { content: bundleOf(graph).content, targets: [{ node: 'pay', chain: 'eip155:1', feed: null }] }
  const [cost] = costsOf({ ...writing, ...safe, meterings: new Map([['eip155:1', { schedule }]]) }, [chain('eip155:1', '1')])
  expect(cost?.gasPerWrite).toBeGreaterThan(16 * measuredPerItem)
  expect(cost?.gasPerWrite).toBeLessThan(2 * 16 * measuredPerItem)
  expect(cost?.weiPerMonthAtLeast).toBeNull()
})

test('a list that can take several transactions states the items of one', () => {
  const { content } = bundleOf(payListGraph('https://api.example.com'))
  const [cost] = costsOf({ ...writing, content, targets: [{ node: 'pay', chain: 'eip155:1', feed: null }] }, [chain('eip155:1', '1')])
  expect(cost?.itemsPerWrite).toBe(16)
})

test('a confirmed list counts all of its transactions in the first run, the day and the month', () => {
  const costOf = (payments?: number, runsPerDay = 1) => {
    const reads = { chain: 'eip155:31337', id: 'id', fields: ['to'], amounts: [{ field: 'amount', token: TOKEN, decimals: 6 }] }
    const confirmedList = payments && { ...reads, currency: [], idCase: 'mixed', payments }
    const { content } = bundleOf(payListGraph('https://api.example.com', { ...payListSettings(), ...(confirmedList && { confirmedList }) }))
    const targets = [{ node: 'pay', chain: 'eip155:1', feed: null }]
    return costsOf({ ...writing, content, targets, runsPerDay, hasOperators: true }, [chain('eip155:1', '1')])[0]
  }
  const [unknown, long] = [costOf(), costOf(100)]
  expect(unknown).toMatchObject({ writesPerRun: 1, lists: [{ payments: null, writes: 1 }] })
  expect(long).toMatchObject({
    writesPerRun: 7,
    lists: [{ node: 'pay', payments: 100, itemsPerWrite: 16, writes: 7 }],
    gasPerWrite: unknown.gasPerWrite,
    gasPerFirstWrite: unknown.gasPerFirstWrite + 6 * unknown.gasPerWrite,
    weiPerDayAtMost: String(7n * BigInt(unknown.weiPerDayAtMost)),
    weiPerMonthAtMost: String(7n * BigInt(unknown.weiPerMonthAtMost)),
  })
  expect([16, 17, 5000].map((payments) => costOf(payments)?.writesPerRun)).toEqual([1, 2, 256])
  // A list of 20 transactions is polled every 5 minutes, or read once a month.
  const monthlyWrites = (runsPerDay: number) => Number(costOf(320, runsPerDay).weiPerMonthAtMost) / Number(unknown.weiPerWrite)
  expect(monthlyWrites(288)).toBe(30 * (288 + 19))
  expect(monthlyWrites(1 / 30)).toBeCloseTo(20)
})

test('without a schedule there is no month, and without a price of gas no amount', () => {
  const content = bundleOf(feedGraph('https://api.example.com')).content
  const targets = [target('eip155:1', 'absent'), target('eip155:2', 'absent')]
  const costs = costsOf({ ...writing, content, runsPerDay: null, targets }, [chain('eip155:1', '1'), chain('eip155:2', null)])
  expect(costs).toMatchObject([
    { weiPerWrite: '125000', weiPerMonthAtLeast: null, weiPerMonthAtMost: null },
    { gasPerWrite: 125_000, weiPerWrite: null, weiPerFirstWrite: null },
  ])
})

test('a chain has no surcharges without an oracle, and unknown ones if it does not respond', async () => {
  const answer = (call: () => Promise<`0x${string}` | null>) => surchargesOf({ call, settings: { local: false } as Chain['settings'] })
  expect(await answer(async () => null)).toEqual(NO_SURCHARGES)
  expect(await answer(() => Promise.reject(new Fault('call_reverted', 'It has none.', { remedy: '' })))).toEqual(NO_SURCHARGES)
  expect(await answer(() => Promise.reject(new Fault('chain_unreachable', 'Away.', { remedy: '' })))).toBeNull()
})

test('an amount has the data fee of its bytes, and the operator fee of its gas and of each transaction', () => {
  const surcharges = new Map([['eip155:1', { perKilobyteWei: 1_000_000n, perMegagasWei: 2_000_000n, perTransactionWei: 7n }]])
  const [cost] = costsOf({ ...writing, surcharges, targets: [target('eip155:1', 'absent')] }, [chain('eip155:1', '1')])
  const weiPerWrite = 125_000 + 825_000 + 250_000 + 7
  expect(cost).toMatchObject({ gasPerWrite: 125_000, weiPerWrite: String(weiPerWrite), weiPerDayAtMost: String(48 * weiPerWrite) })
})

test('a chain with a unit of gas of its own is priced in that unit', () => {
  const meterings = new Map([['eip155:1', { id: 'eip155:1', schedule: mapSchedule(PRAGUE_SCHEDULE, (price) => 4 * price) }]])
  const [cost] = costsOf({ ...writing, meterings, targets: [target('eip155:1', 'absent')] }, [chain('eip155:1', '2')])
  expect(cost).toMatchObject({ gasPerWrite: 500_000, weiPerWrite: '1000000', gasPerFirstWrite: 4 * 898_000 })
})

test('a write behind Only once costs at most its first write', () => {
  const graph = every(30)
  const isToWrite = ({ to }: Graph['wires'][number]) => to.node === 'write' && to.port === 'value'
  const { content } = bundleOf({
    ...graph,
    nodes: [...graph.nodes, { id: 'once', brick: 'once', version: 1, config: {}, position: { x: 0, y: 0 } }],
    wires: [
      ...graph.wires.map((wire) => (isToWrite(wire) ? { ...wire, to: { node: 'once', port: 'value' } } : wire)),
      { from: { node: 'once', port: 'value' }, to: { node: 'write', port: 'value' } },
    ],
  })
  const [cost] = costsOf({ ...writing, content, targets: [target('eip155:1', 'absent')] }, [chain('eip155:1', '1')])
  expect(BigInt(cost?.weiPerFirstWrite ?? 0)).toBeGreaterThan(0n)
  expect(cost?.weiPerMonthAtMost).toBe(cost?.weiPerFirstWrite)
})
