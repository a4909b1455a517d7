import { encodeFunctionData, parseAbi } from 'viem'
import { expect, test } from 'vitest'
import { GAS_PER_FEED } from '../../protocol/attest/group-call'
import { leastAnchorGas } from '../../protocol/settle/glamsterdam/warning'
import { summarizeRehearsal } from './describe'
import {
  addressOf,
  configure,
  feedGraph,
  graphOf,
  guardedGraph,
  hookedGraph,
  priced,
  readGraph,
  record,
  rehearseOver,
  rename,
  SOURCE,
  SOURCE_WIRES,
  TERMS,
  targetsOf,
  verdictOn,
} from './record.fixture'
import type { Targets } from './recorded-run'

const alertWith = (config: Record<string, string | string[]>) =>
  graphOf({ ...SOURCE, tell: ['notify', { message: 'At {{value}}', ...config }] }, `${SOURCE_WIRES} agree.value>tell.value`)
const hook = alertWith({ channel: 'webhook', url: 'https://hooks.example/a' })

test('a higher threshold turns a write into a skip, at the Deviation brick', async () => {
  expect(await verdictOn(await record(guardedGraph, priced(101.5)), configure(guardedGraph, 'guard', { percent: '2' }))).toMatchObject({
    verdict: 'different',
    reason: 'Write → Skip',
    before: { outcome: 'write', actions: [{ node: 'write', text: '101.5', isChanged: true }] },
    after: { outcome: 'skip', actions: [] },
    firstDifference: { node: 'guard', title: 'Deviation', after: expect.stringContaining('2') },
  })
})

test('another field of the same response is another value, at the renamed step that selects it', async () => {
  const next = rename(configure(feedGraph, 'pick', { path: '$.bid' }), 'fetch', 'pick')
  expect(await verdictOn(await record(feedGraph, priced(100)), next)).toMatchObject({
    reason: 'Writes another value',
    after: { actions: [{ text: '99' }] },
    firstDifference: { node: 'pick2' },
  })
})

test('a missing field is a refusal that names its cause, and the reverse repairs one', async () => {
  const broken = configure(feedGraph, 'pick', { path: '$.last' })
  expect(await verdictOn(await record(feedGraph, priced(100)), broken)).toMatchObject({
    reason: 'Write → Refusal',
    after: { reason: expect.stringContaining('last') },
  })
  expect(await verdictOn(await record(broken, priced(100)), feedGraph)).toMatchObject({ reason: 'Refusal → Write' })
})

test('a renamed Feed write has another feed', async () => {
  expect(await verdictOn(await record(feedGraph, priced(100)), rename(feedGraph, 'write'))).toMatchObject({
    reason: 'Writes to another target',
    firstDifference: { node: 'write2', after: expect.stringMatching(/^0x/) },
  })
})

test('an outvoted liar does not hide a difference', async () => {
  const recording = await record(feedGraph, { ...priced(100), lies: [5000] })
  expect(await verdictOn(recording, configure(feedGraph, 'pick', { path: '$.bid' }))).toMatchObject({ reason: 'Writes another value' })
})

test('a run of an earlier version is compared with the running version', async () => {
  const bids = configure(feedGraph, 'pick', { path: '$.bid' })
  const refused = await record(configure(feedGraph, 'pick', { path: '$.last' }), priced(100))
  const recordings = [await record(feedGraph, priced(100)), await record(bids, priced(100)), refused]
  expect(await rehearseOver(recordings, feedGraph)).toMatchObject({ counts: { total: 3, same: 3 }, notes: [] })
  const rollback = { before: { actions: [{ text: '100' }] }, after: { actions: [{ text: '99' }] }, firstDifference: { node: 'pick' } }
  expect((await rehearseOver(recordings, bids)).runs).toMatchObject([rollback, rollback, rollback])
})

test('a run that the running version cannot replay is left out, and the summary says so', async () => {
  const earlier = await record(configure(feedGraph, 'fetch', { url: 'https://b.example/price' }), priced(100))
  expect(summarizeRehearsal(await rehearseOver([await record(feedGraph, priced(100)), earlier], feedGraph))).toBe(
    'The last run would have ended the same. The rehearsal leaves out 1 run from before the last upgrade, which the running version cannot replay.',
  )
  const { counts, runs } = await rehearseOver([earlier], feedGraph, { upgradedTo: feedGraph })
  expect([counts.leftOut, runs, summarizeRehearsal({ counts })]).toEqual([1, [], expect.stringContaining('nothing to compare')])
})

test.each([
  [50_000, [60_000, 20_000, 190_000], /probably too little\. .* write used about 60,000 gas, and its new limit is 50,000/],
  [70_000, [60_000, 20_000, 190_000], /less gas\. .* least to spare, write used about 60,000 gas, and its new limit is 70,000/],
  [50_000, [190_000], /Too few deliveries/],
  [50_000, [210_000, 210_000], /Too few deliveries/],
])('a gas limit lowered to %i is compared with deliveries that used %j', async (deliveryGas, used, message) => {
  const graph = graphOf(
    { ...SOURCE, write: ['contract-write', { mode: 'function', signature: 'set(uint256 price)', deliveryGas: 200_000 }] },
    `${SOURCE_WIRES} agree.value>write.price`,
  )
  const run = await record(graph, priced(100))
  const [target] = run.targets.write ?? []
  const payload = encodeFunctionData({ abi: parseAbi(['function set(uint256)']), args: [100n] })
  const recordings = used.map((gas) => ({
    ...run,
    deliveries: target ? [{ ...target, payload, deliveryGas: 200_000, gasUsed: gas + leastAnchorGas(3) }] : [],
  }))
  expect((await rehearseOver(recordings, graph)).notes).toEqual([])
  const { notes } = await rehearseOver(recordings, configure(graph, 'write', { deliveryGas }))
  expect(notes).toEqual([{ topic: 'gas', message: expect.stringMatching(message) }])
})

test('the gas that the coordinator chose for a feed group is no lower limit', async () => {
  const grouped = (targets: Targets, more = {}) => ({
    write: (targets.write ?? []).map((target) => ({ ...target, group: addressOf('group'), ...more })),
  })
  const run = await record(feedGraph, { ...priced(100), retarget: (targets) => grouped(targets, { gasPerFeed: GAS_PER_FEED.max - 1 }) })
  const rehearsal = await rehearseOver([run], feedGraph, { targetsFor: ({ bundle }) => grouped(targetsOf(bundle)) })
  expect(rehearsal).toMatchObject({ counts: { same: 1 }, notes: [] })
})

test.each([
  ['text', { message: 'Now {{value}}' }, 'Sends another message', 'Now 100'],
  ['host', { url: 'https://other.example/a' }, 'Sends to another recipient', 'other.example'],
  ['path, which the preview omits,', { url: 'https://hooks.example/b' }, 'Sends another message', 'hooks.example/b'],
])('a message with another %s differs, and shows it', async (_, config, reason, shown) => {
  expect(await verdictOn(await record(hook, priced(100)), configure(hook, 'tell', config))).toMatchObject({
    reason,
    after: { outcome: 'send', actions: [{ text: expect.stringContaining(shown) }] },
  })
})

test('a difference at the end of a long message is found and shown', async () => {
  const long = (end: string) => configure(hook, 'tell', { message: `{{value}} ${'x'.repeat(900)} ${end}` })
  expect(await verdictOn(await record(long('up'), priced(100)), long('down'))).toMatchObject({
    after: { actions: [{ text: expect.stringContaining('x down') }] },
  })
})

test('an e-mail to another recipient differs', async () => {
  const mail = alertWith({ channel: 'email', server: 'smtp.example:465', from: 'a@a.example', to: ['b@a.example'] })
  expect(await verdictOn(await record(mail, priced(100)), configure(mail, 'tell', { to: ['c@a.example'] }))).toMatchObject({
    after: { actions: [{ target: 'c@a.example' }] },
  })
})

test.each([
  ['respond', 'respond', { status: 201 }],
  ['storage-write', 'store', { url: 'https://bucket.example/other.json' }],
  ['substrate-call', 'pay', { arguments: { dest: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY', value: '2' } }],
])('a changed %s differs', async (brick, node, config) => {
  const graph = readGraph(`bricks/${brick}/example.json`)
  expect(await verdictOn(await record(graph), configure(graph, node, config))).toMatchObject({
    verdict: 'different',
    firstDifference: { node },
  })
})

test('an event that the new filter rejects starts no run', async () => {
  const graph = readGraph('bricks/chain-event/example.json')
  const rehearsal = await rehearseOver([await record(graph)], configure(graph, 'trigger', { where: { value: '< 1' } }))
  expect(rehearsal).toMatchObject({ runs: [{ reason: 'Write → No run' }], notes: [{ topic: 'trigger' }] })
})

test.each([
  ['a value within the new threshold', readGraph('bricks/chain-threshold/example.json'), { line: '5' }],
  ['a message that lacks a new field', hookedGraph, { fields: { price: 'decimal', size: 'decimal' } }],
])('%s starts no run', async (_, graph, config) => {
  expect(await verdictOn(await record(graph), configure(graph, 'trigger', config))).toMatchObject({ reason: 'Write → No run' })
})

test('an added Bound fails exactly the runs outside its range', async () => {
  const next = graphOf(
    { ...SOURCE, bound: ['bound', { max: '150' }], write: ['feed-write'] },
    `${SOURCE_WIRES} agree.value>bound.value bound.value>write.value`,
  )
  const { runs } = await rehearseOver([await record(feedGraph, priced(100)), await record(feedGraph, priced(200))], next)
  expect(runs).toMatchObject([{ verdict: 'same' }, { reason: 'Write → Fail' }])
})

test('notes name changed terms, another stored state and failed deliveries', async () => {
  const counting = graphOf(
    {
      ...SOURCE,
      sum: ['counter', { count: 'sum' }],
      write: ['feed-write'],
      bid: ['json-select', { path: '$.bid', as: 'decimal' }],
      other: ['median'],
    },
    `${SOURCE_WIRES} agree.value>write.value fetch.body>bid.json bid.value>other.value other.value>sum.value`,
  )
  const recording = { ...(await record(counting, priced(100))), end: 'failed' as const }
  const terms = { committee: { ...TERMS.committee, n: 7 }, validityMs: 60_000, stateFrom: 0 }
  const { counts, notes } = await rehearseOver([recording], configure(counting, 'bid', { path: '$.price' }), { terms })
  expect([counts.same, notes.map(({ topic }) => topic)]).toEqual([1, ['committee', 'validity', 'state', 'state', 'delivery']])
})

test.each(['cron', 'interval'])('another schedule by %s is a note', async (brick) => {
  const startedBy = (start: (typeof SOURCE)[string]) =>
    graphOf({ ...SOURCE, start, write: ['feed-write'] }, `${SOURCE_WIRES} agree.value>write.value`)
  const rehearsal = await rehearseOver([await record(startedBy(['cron', { expression: '7 * * * *' }]), priced(100))], startedBy([brick]))
  expect(rehearsal).toMatchObject({ counts: { same: 1 }, notes: [{ topic: 'trigger' }] })
})

test.each([
  [0, 0, 0, 'The deployment had no finished runs to compare.'],
  [100, 0, 0, 'The last 100 runs would have ended the same.'],
  [95, 3, 2, '3 of the last 100 runs would have ended differently. Cannot tell for 2.'],
  [98, 0, 2, 'Cannot tell for 2 of the last 100 runs. The other 98 would have ended the same.'],
  [0, 0, 1, 'Cannot tell how the last run would have ended.'],
  [0, 1, 0, 'The last run would have ended differently.'],
])('%i same, %i different and %i unknown in one line', (same, different, cannotTell, line) => {
  expect(summarizeRehearsal({ counts: { total: same + different + cannotTell, same, different, cannotTell } })).toBe(line)
})
