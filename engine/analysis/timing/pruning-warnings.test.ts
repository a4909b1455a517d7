import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { combineKeptStates, type KeptState } from '../../protocol/chain-watch/kept-state'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { type Graph, type GraphNode, graphSchema } from '../../workflow/graph/graph'
import { catalogue, graphOf } from '../stress/stress.fixture'
import { assumePace } from './measure-pace'
import { pruningWarnings } from './pruning-warnings'
import { stateNeedsOf } from './state-needs'

type Trigger = [string, GraphNode['config']]

const chain = 'eip155:777'
const FULL: KeptState = { kind: 'recent', blocks: 128 }
const call = { chain, mode: 'call', contract: `0x${'11'.repeat(20)}`, function: 'count() returns (uint256)' }
const SOON = { finality: 'confirmations', confirmations: 3 }
const interval: Trigger = ['interval', { everyMs: 30_000 }]
const event = (more = {}): Trigger => ['chain-event', { chain, contract: call.contract, event: 'Changed(uint256 count)', ...more }]
const threshold = (more = {}): Trigger => ['chain-threshold', { ...call, line: '5', ...more }]

const reading = (trigger: Trigger, read = {}) =>
  graphOf(
    {
      trigger,
      read: ['evm-read', { ...call, ...read }],
      agree: ['identical'],
      gate: ['deviation'],
      write: ['feed-write', { decimals: 0 }],
    },
    'trigger.run>read.run read.value>agree.value agree.value>gate.value gate.value>write.value gate.pass>write.run',
  )

/** Returns the warnings as text, on a chain with blocks of 2 s whose final block is `lag` behind. */
function warn(graph: Graph, { lag = 150, kept = FULL, hasOperators = false } = {}): string {
  const { compiled, diagnostics } = compile(graph, catalogue)
  if (!compiled) throw new Error(diagnostics.map(({ message }) => message).join('\n'))
  const { content } = makeBundle(compiled)
  const [id = chain] = content.permissions.chainsRead
  const pace = { ...assumePace(id), name: 'Rollup', blockMs: 2_000, lagMs: { safe: lag * 2_000, finalized: lag * 2_000 } }
  const terms = { targets: { write: [{ chain, contract: 'feed' }] } }
  const needs = stateNeedsOf({ content, terms, paceOf: () => pace }, catalogue)
  const warnings = pruningWarnings(needs, { id, pace, kept, hasOperators })
  return warnings.map(({ code, message, remedy }) => `${code}: ${message} ${remedy}`.replaceAll('\u00a0', ' ')).join('\n')
}

test.each([
  ['a final block', reading(interval), /150 blocks or 5 min old.*“Finality” to “latest”/, reading(interval, { finality: 'latest' })],
  ['a threshold', reading(threshold()), /The trigger reads.*to 3 confirmations/, reading(threshold(SOON))],
  ['an event’s block', reading(event(), { finality: 'latest' }), /trigger’s “Finality”/, reading(event({ ...SOON, backfillMs: 60_000 }))],
  [
    'a time offset',
    reading(interval, { finality: 'latest', behindMs: 600_000 }),
    /or lower its “Time offset”/,
    reading(interval, { finality: 'latest', behindMs: 60_000 }),
  ],
  ['a fixed block', reading(interval, { block: 'given', blockId: '5' }), /a fixed block/, reading(event(), { block: 'latest' })],
])('%s that is pruned warns, and the remedy works', (_name, graph, warning, fixed) => {
  expect(warn(graph)).toMatch(/^state_not_kept: .* reads .*\. The nodes of Rollup keep the state of only 128 blocks, or about 4 min\./)
  expect(warn(graph)).toMatch(warning)
  expect(warn(fixed)).toBe('')
  expect(warn(graph, { kept: combineKeptStates([FULL, { kind: 'all', blocks: 200 }]) })).toBe('')
})

test('the safe downtime is what finality leaves of the kept state', () => {
  expect(warn(reading(event()), { lag: 100 })).toMatch(/^nodes_pruned: .*at most 56 s, although the backfill window is 6 h/)
  expect(warn(reading(interval), { lag: 100 })).toBe('')
})

test('a node that could not be measured counts as a full node', () => {
  expect(warn(reading(event()), { lag: 0, kept: { ...FULL, kind: 'unknown' } })).toMatch(/^nodes_pruned: .*is not known/)
  expect(warn(reading(interval), { kept: { kind: 'all', blocks: 1e6 }, hasOperators: true })).toContain('each operator')
})

test('a Substrate event is itself state, which is kept from the finalized block on', () => {
  const graph = graphSchema.parse(JSON.parse(readFileSync('bricks/substrate-event/example.json', 'utf8')))
  expect(warn(graph, { kept: { ...FULL, blocks: 256 } })).toMatch(/^nodes_pruned: .*at most 8 min/)
})
