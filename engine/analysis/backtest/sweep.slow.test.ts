import fc from 'fast-check'
import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { amountOf, readDecimal, rescale, type SettledValue, type Value, writeDecimal } from '../../../bricks/kit'
import { evaluateTail } from '../../protocol/attest/evaluate-tail'
import { dueEffects } from '../../protocol/attest/tail-result'
import type { Graph } from '../../workflow/graph/graph'
import { targetsOf } from '../dry-run/dry-defaults'
import { coverageOf } from './coverage'
import type { LoadedHistory } from './history/history'
import type { Ledger } from './ledger'
import { type GateConfig, replayEveryRun } from './replay'
import { createRunTail } from './run-tail'
import { pastRuns } from './runs'
import { backtestSubjectOf } from './subject'
import { sweep } from './sweep'
import { catalogue, feedWorkflow, GATED, historyOf, MINUTE_MS, type Node, workflow } from './workflows.fixture'

const gate: Node = ['deviation']
const feed: Node = ['feed-write']
const tell: Node = ['notify', { url: 'https://hooks.example.com/', message: 'It moved.' }]
const GUARDED = ['agree.value gate.value', ...GATED]
const limit: Node = ['jump-limit', { percent: '2', releaseAfterMs: 3 * MINUTE_MS }]
const LIMITED = ['agree.value limit.value', 'limit.value gate.value', ...GATED]
const stopAbove = { high: ['condition', { operator: 'gt', right: '101' }], stop: ['stop'] } satisfies Record<string, Node>

/** Each workflow, and whether the fast replay must accept it. */
const WORKFLOWS: [string, Graph, boolean | undefined][] = [
  ['a plain feed', feedWorkflow(), true],
  ['a feed that rounds, and refuses small values', feedWorkflow({}, { feed: ['feed-write', { decimals: 0 }] }), true],
  ['one direction', feedWorkflow({ direction: 'down', quietStart: true }), true],
  ['a skipped first value', feedWorkflow({ quietStart: true }), true],
  ['an alert', workflow({ gate, tell }, ['agree.value gate.value', 'gate.pass tell.run']), true],
  ['a feed and a message', workflow({ gate, feed, tell }, [...GUARDED, 'gate.pass tell.run']), true],
  ['a second feed that every run writes', workflow({ gate, feed, all: feed }, [...GUARDED, 'gate.value all.value']), true],
  [
    'an average before the gate',
    workflow({ mean: ['ewma'], gate, feed }, ['agree.value mean.value', 'mean.value gate.value', ...GATED]),
    undefined,
  ],
  [
    'an average before a feed that fails',
    workflow({ mean: ['ewma'], gate, feed: ['feed-write', { decimals: 0 }] }, [
      'agree.value mean.value',
      'mean.value gate.value',
      ...GATED,
    ]),
    undefined,
  ],
  [
    'a bound that fails before the gate',
    workflow({ limit: ['bound', { min: '99', max: '102', outside: 'fault' }], gate, feed }, [
      'agree.value limit.value',
      'limit.value gate.value',
      ...GATED,
    ]),
    true,
  ],
  ['a Stop', workflow({ gate, feed, ...stopAbove }, [...GUARDED, 'agree.value high.left', 'high.true stop.run']), true],
  [
    'a formula after the gate',
    workflow({ gate, times: ['formula', { expression: 'a * 3', inputs: { a: 'decimal' } }], feed }, [
      'agree.value gate.value',
      'gate.value times.a',
      'times.result feed.value',
      'gate.pass feed.run',
    ]),
    true,
  ],
  ['a Jump limit before the gate', workflow({ limit, gate, feed }, LIMITED), true],
  ['a Jump limit before a feed that fails', workflow({ limit, gate, feed: ['feed-write', { decimals: 0 }] }, LIMITED), true],
  [
    'a Jump limit and a Stop',
    workflow({ limit, gate, feed, ...stopAbove }, [...LIMITED, 'agree.value high.left', 'high.true stop.run']),
    true,
  ],
  [
    'a Jump limit after the gate',
    workflow({ gate, limit, feed }, ['agree.value gate.value', 'gate.value limit.value', 'limit.value feed.value', 'gate.pass feed.run']),
    false,
  ],
  [
    'a rate limit after the gate',
    workflow({ gate, limit: ['rate-limit', { most: 1, windowMs: 3 * MINUTE_MS }], feed }, [
      'agree.value gate.value',
      'gate.pass limit.run',
      'limit.pass feed.run',
      'gate.value feed.value',
    ]),
    false,
  ],
]

const CONFIGS: GateConfig[] = ['0', '0.5', '1', '3'].flatMap((percent) =>
  [7, 2, 4].map((minutes) => ({ percent, heartbeatMs: minutes * MINUTE_MS })),
)

// Few distinct values make moves of exactly a threshold common.
const value = fc.constantFrom('100', '100.5', '100.49999999999999999', '101', '102.01', '103', '99', '97', '0.3', '0', '-100', null)
const histories = fc
  .array(fc.tuple(value, fc.integer({ min: 1, max: 6 })), { maxLength: 10 })
  .map((stretches) => historyOf(['100', '100', '100', ...stretches.flatMap(([one, count]) => Array(count).fill(one))]))

const timesOf = ({ runsOf }: Ledger) => Object.fromEntries([...runsOf].map(([node, runs]) => [node, runs.map(({ timeMs }) => timeMs)]))

/** Replays a history with the function that members run, and a feed that stores what its reports write. */
async function replayAsMembers(graph: Graph, history: LoadedHistory, changes: GateConfig) {
  const nodes = graph.nodes.map((node) => (node.id === 'gate' ? { ...node, config: { ...node.config, ...changes } } : node))
  const subject = backtestSubjectOf({ ...graph, nodes }, catalogue)
  const { bundle } = subject
  const targets = Object.fromEntries(
    Object.entries(targetsOf(graph, bundle)).map(([node, list]) => [node, list.map((target) => ({ ...target, feed: true }))]),
  )
  const times: Record<string, number[]> = {}
  const settled: Record<string, SettledValue> = {}
  let values: Record<string, Value> = {}
  for (const { timeMs: nowMs, row, input } of pastRuns(subject, history, coverageOf(history)).runs) {
    const agreement = { setHash: zeroHash, nowMs, values: { agree: { value: history.values[row] ?? null } }, settled }
    const common = { bundle, catalogue, deployment: zeroHash, run: zeroHash, validityMs: 1, targets, agreement, trigger: input }
    const { kind, reports, state, traces } = await evaluateTail({ ...common, state: { version: 0, values } })
    if (kind === 'fail') continue
    values = state
    for (const node of [...reports.map((report) => report.node), ...dueEffects(bundle, traces)])
      times[node] = [...(times[node] ?? []), nowMs]
    for (const { node } of reports) {
      const decimals = bundle.content.settlements.find((point) => point.node === node)?.feed?.decimals ?? 0
      const amount = writeDecimal(rescale(readDecimal(amountOf(traces[node]?.inputs.value) ?? ''), decimals))
      settled[`${node}/0`] = { amount, updatedAtMs: nowMs }
    }
  }
  return times
}

test.each(WORKFLOWS)('with %s, both replays write when members would', async (_, graph, isFast) => {
  const subject = backtestSubjectOf(graph, catalogue)
  await fc.assert(
    fc.asyncProperty(histories, fc.nat(CONFIGS.length - 1), async (history, checked) => {
      const { runs } = pastRuns(subject, history, coverageOf(history))
      const replay = { subject, runs, runTail: createRunTail(subject, history), configs: CONFIGS, onProgress: () => {} }
      const [slow, fast] = [await replayEveryRun(replay), await sweep(replay)]
      if (isFast !== undefined) expect(fast !== undefined).toBe(isFast)
      const factsOf = (ledger: Ledger) => ({ times: timesOf(ledger), values: ledger.values, failed: ledger.failed })
      expect((fast ?? slow).map(factsOf)).toEqual(slow.map(factsOf))
      expect(slow.map(timesOf)[checked]).toEqual(await replayAsMembers(graph, history, CONFIGS[checked] ?? {}))
    }),
    { numRuns: 20 },
  )
})
