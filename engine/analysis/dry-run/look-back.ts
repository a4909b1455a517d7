import { type ChainWatch, Fault, type Hex, type Sighting, subjectOf } from '../../../bricks/kit'
import { contractsOf } from '../../../bricks/kit/chains/event-sources'
import { findInTransaction, findRecentSightings, type RecentSightings } from '../../protocol/chain-watch/past'
import { readerOf } from '../../protocol/chain-watch/reader'
import { evaluate, toDisplayValues } from '../../protocol/evaluate/evaluate'
import { prepare } from '../../protocol/evaluate/program'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { type LookedBack, lookedBackSchema } from '../../protocol/record/looked-back'
import { triggerOf } from '../../protocol/schedule/due'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { expandGraph } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import type { DryRunOverrides } from './dry-options'
import { judgeSighting } from './dry-start'
import { withProofs, withRequestContract } from './past-requests'

const NO_ROUTER = 'Each deployment has its own router, so requests cannot be searched for. Enter the transaction that sent one.'

/**
 * A search of a chain’s history: the graph with the trigger, the client for the chain, and whether to find the newest input or a
 * transaction’s events.
 */
export interface LookBack {
  graph: Graph
  catalogue: Catalogue
  http: Parameters<typeof chainOverHttp>[0]
  past: 'newest' | Hex
}

/**
 * Searches the chain of a graph’s trigger for past inputs to use in a dry run. The other bricks need not compile.
 * @throws {Fault} `past_missing`, `does_not_compile`, `transaction_unknown`, those of reading a chain.
 */
export async function lookBack({ graph, catalogue, http, past }: LookBack): Promise<LookedBack> {
  const { node, watch: declared, program } = compileTriggerOnly(expandGraph(graph).graph, catalogue)
  const reader = readerOf(chainOverHttp(http), declared.chain)
  const watch = declared.kind === 'event' ? await withRequestContract(declared, reader, past) : declared
  if (!watch) return { node, found: [], note: NO_ROUTER }
  const find = () => {
    if (past === 'newest') return findRecentSightings(reader, watch)
    if (watch.kind === 'event') return findInTransaction(reader, watch, past)
    if (watch.kind === 'substrate-event')
      throw pastMissingFault('Substrate nodes cannot look a transaction up by its hash.', 'Use “newest” instead.')
    throw pastMissingFault('This trigger does not watch events, so it cannot start from a transaction.', 'Use “newest” instead.')
  }
  const describe = async (input: Sighting) => {
    const trace = (await evaluate({ program, host: {}, nowMs: input.block.timeMs, trigger: input })).traces[node]
    if (trace?.fault) throw new Fault(trace.fault.code, trace.fault.message, trace.fault)
    return { input, values: toDisplayValues(trace?.outputs ?? {}), ...judgeSighting(watch, input) }
  }
  const found = await find()
  const { sightings, note = '' } = watch.kind === 'event' ? await withProofs(watch, found.sightings, { http }) : { ...found, note: '' }
  return lookedBackSchema.parse({ node, found: await Promise.all(sightings.map(describe)), note: `${noteOf(watch, found)} ${note}`.trim() })
}

/** Returns the overrides with the trigger’s pins replaced by the first input that {@link lookBack} finds. @throws {Fault} as `lookBack`. */
export async function withPastTriggerInput(given: DryRunOverrides, lookBackInput: LookBack): Promise<DryRunOverrides> {
  const { node, found, note } = await lookBack(lookBackInput)
  const [first] = found
  if (!first) throw pastMissingFault(note, 'Check the contract, the event and the filter, or enter a transaction that has such an event.')
  return { ...given, pins: { ...given.pins, [node]: { input: first.input } } }
}

function compileTriggerOnly(graph: Graph, catalogue: Catalogue) {
  const node = graph.nodes.find(({ brick, version, disabled }) => !disabled && findBrick(catalogue, brick, version)?.trigger?.watch)
  if (!node)
    throw pastMissingFault(
      'This workflow has no chain trigger.',
      'Run it without the “past” option, or add a trigger that watches a chain.',
    )
  const { compiled, diagnostics } = compile({ ...graph, nodes: [node], wires: [] }, catalogue)
  const content = compiled && makeBundle(compiled).content
  const watch = content && triggerOf(content, catalogue)?.watch
  if (content && watch) return { node: node.id, watch, program: prepare(content.plan.steps, content.types, catalogue) }
  const errors = diagnostics.filter(({ severity }) => severity === 'error').map(({ message }) => message)
  throw new Fault('does_not_compile', `The trigger “${node.id}” does not compile. ${errors.join(' ')}`, { remedy: 'Fix its settings.' })
}

function noteOf(watch: ChainWatch, { sightings, searched }: RecentSightings): string {
  if (subjectOf(watch) !== 'event') return 'The chain’s current state, which may not be final.'
  if (!searched)
    return sightings.length > 0
      ? 'Up to five events of this transaction.'
      : `The transaction has no such event${watch.kind === 'event' ? ` from ${contractsOf(watch).join(' or ')}` : ''}.`
  const { from, to, leftOut, error } = searched
  return [
    sightings.length > 0
      ? `The latest events in blocks ${from} to ${to}, which may not be final.`
      : `No event in blocks ${from} to ${to} passes the filter.`,
    leftOut > 0 && `The filter excluded at least ${leftOut}.`,
    error && `Older blocks could not be searched: ${error}`,
  ]
    .filter(Boolean)
    .join(' ')
}

const pastMissingFault = (message: string, remedy: string): Fault => new Fault('past_missing', message, { remedy })
