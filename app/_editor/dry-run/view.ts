import type { StrandState } from '@/app/_graph/marks/strands'
import type { WorkerMark, WorkerState } from '@/app/_graph/marks/workers'
import {
  type DryRunOutcome,
  type DryRunResult,
  expandGraph,
  type Graph,
  type GraphNode,
  INPUT_VALUES,
  instancesAround,
  ROWS,
} from '@/engine/core'
import { formatSignedPercent } from '../../_ui/format'
import { compilesIdentically } from '../state/compiles-identically'
import { editorTexts } from '../texts'
import { traceOf } from './trace-of'

type Observation = DryRunResult['observations'][number]

const STATES: Record<Observation['judged'], WorkerState> = {
  inlier: 'in',
  outlier: 'out',
  late: 'late',
  abstained: 'none',
  crashed: 'none',
  equivocated: 'out',
}

/** Whether the workers were judged as inliers or outliers. A run that stops before an agree brick judges nobody. */
export const wasJudged = ({ stoppedAt, judgements }: Pick<DryRunResult, 'stoppedAt' | 'judgements'>): boolean =>
  stoppedAt === undefined || Object.keys(judgements).length > 0

/** Returns the label for how a worker was judged, or “Not evaluated yet” if the run stopped before the agreement. */
export const judgementLabel = (result: DryRunResult, judged: Observation['judged']): string =>
  judged === 'inlier' && !wasJudged(result) ? editorTexts.dry.notJudged : editorTexts.dry.judged[judged]

/** A worker’s deviation from the agreed value at the first agree brick, as a signed percentage; undefined if it cannot be computed. */
export function deviationOf({ offPercent }: Observation): string | undefined {
  const first = Object.values(offPercent)[0]
  return first == null ? undefined : first
}

/** Returns one mark per worker, for the row of squares that shows the committee. */
export function marksOf(result: DryRunResult): WorkerMark[] {
  const judged = wasJudged(result)
  return result.observations.map((one) => {
    const deviation = deviationOf(one)
    return {
      id: one.worker,
      name: one.city,
      state: one.judged === 'inlier' && !judged ? 'heard' : STATES[one.judged],
      ...(one.judged === 'outlier' && deviation !== undefined ? { detail: formatSignedPercent(deviation) } : {}),
    }
  })
}

/** Returns one wire strand for each worker that sent a value, with the inliers first. */
export function strandsOf({ observations }: DryRunResult): StrandState[] {
  const count = (how: Observation['judged'], state: StrandState) => observations.filter(({ judged }) => judged === how).map(() => state)
  return [...count('inlier', 'agreed'), ...count('outlier', 'out'), ...count('equivocated', 'out'), ...count('late', 'late')]
}

export { traceOf }

/** Returns the output of the first agree brick, which is shown as the run’s main result. */
export function agreedValue({ agreed }: DryRunResult): { node: string; port: string; value: unknown } | undefined {
  for (const [node, ports] of Object.entries(agreed)) for (const [port, value] of Object.entries(ports)) return { node, port, value }
  return undefined
}

/** What one worker saw at the first agree brick. */
export function observedOf({ values }: Observation): unknown {
  const ports = Object.values(values)[0]
  return ports && Object.values(ports)[0]
}

/** What happened to the committee, in one sentence: who was left out, who was late. */
export function outcomeSentence({ observations, quorum, sample }: DryRunOutcome): string {
  const texts = editorTexts.dry.outcome
  const cities = (how: Observation['judged']) => observations.filter(({ judged }) => judged === how).map(({ city }) => city)
  const parts = [
    [cities('outlier'), texts.leftOut],
    [cities('late'), texts.late],
    [cities('equivocated'), texts.twoAnswers],
    [[...cities('crashed'), ...cities('abstained')], texts.silent],
  ] as const
  const others = parts.flatMap(([names, how]) => (names.length > 0 ? [`${list(names)} ${how}`] : []))
  const first = `${sample ? `${editorTexts.dry.sampleData} ` : ''}${texts.agree(quorum.got, observations.length, quorum.needed)}`
  return others.length > 0 ? `${first} ${capitalise(others.join(', '))}.` : first
}

const list = (names: readonly string[]): string =>
  names.length < 3 ? names.join(' and ') : `${names.slice(0, 2).join(', ')} and ${names.length - 2} more`
const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const staleReasonCache = new WeakMap<Graph, { ran: Graph; reasons: ReadonlyMap<string, string> }>()

/** Returns why a brick’s result is stale: it or an upstream brick has changed since the run. Returns undefined if the result is current. */
export function staleReason(ran: Graph, now: Graph, id: string): string | undefined {
  if (ran === now) return undefined
  const cached = staleReasonCache.get(now)
  if (cached?.ran === ran) return cached.reasons.get(id)
  const reasons = staleReasons(ran, now)
  staleReasonCache.set(now, { ran, reasons })
  return reasons.get(id)
}

/** Compares the bricks that run. An instance of a custom brick is stale if it changed, or if any brick inside it is. */
function staleReasons(ran: Graph, now: Graph): Map<string, string> {
  const expansion = expandGraph(now)
  const reasons = staleSteps(expandGraph(ran).graph, expansion.graph)
  for (const id of expansion.instances.keys()) {
    const reason = ownReason(ran, now, id)
    if (reason !== undefined) reasons.set(id, reason)
  }
  for (const [id, reason] of [...reasons])
    for (const { node } of instancesAround(expansion, id)) if (!reasons.has(node.id)) reasons.set(node.id, reason)
  return reasons
}

function staleSteps(ran: Graph, now: Graph): Map<string, string> {
  const directReasons = now.nodes.flatMap(({ id }): [string, string][] => {
    const reason = ownReason(ran, now, id)
    return reason === undefined ? [] : [[id, reason]]
  })
  const reasons = new Map(directReasons)
  const readers = new Map<string, string[]>()
  for (const { from, to } of directReasons.length === 0 ? [] : now.wires)
    readers.set(from.node, [...(readers.get(from.node) ?? []), to.node])
  for (const queue = directReasons.map(([id]) => id); queue.length > 0; )
    for (const reader of readers.get(queue.pop() ?? '') ?? [])
      if (!reasons.has(reader)) {
        reasons.set(reader, editorTexts.dry.staleUpstream)
        queue.push(reader)
      }
  return reasons
}

function ownReason(ran: Graph, now: Graph, id: string): string | undefined {
  const before = ran.nodes.find((node) => node.id === id)
  const after = now.nodes.find((node) => node.id === id)
  if (!after) return undefined
  if (!before) return editorTexts.dry.addedSince
  const field = before.brick === after.brick && before.version === after.version ? changedField(before, after) : 'version'
  if (field === ROWS) return editorTexts.dry.staleRows
  if (field) return editorTexts.dry.staleSetting(field === INPUT_VALUES ? editorTexts.inspector.inputs : field)
  const inputSources = (graph: Graph) =>
    graph.wires
      .filter(({ to }) => to.node === id)
      .map(({ from, to }) => `${from.node}.${from.port}>${to.port}`)
      .sort()
      .join()
  return inputSources(ran) === inputSources(now) ? undefined : editorTexts.dry.staleWires
}

function changedField({ config: before }: GraphNode, { config: after }: GraphNode): string | undefined {
  if (before === after) return undefined
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].find(
    (key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]),
  )
}

/** Whether the workflow’s behaviour has changed since a dry run. */
export const isOutdated = (ran: Graph, now: Graph): boolean => !compilesIdentically(ran, now)

/** How far off the worst outlier was: `+14.2 %`; undefined without one. */
export function outlierNote({ observations }: DryRunResult): string | undefined {
  const deviations = observations
    .flatMap((one) => (one.judged === 'outlier' ? [deviationOf(one)] : []))
    .filter((deviation) => deviation !== undefined)
  const worst = deviations.toSorted((a, b) => Math.abs(Number(b)) - Math.abs(Number(a)))[0]
  return worst === undefined ? undefined : formatSignedPercent(worst.replace(/(\.\d\d)\d+$/, '$1'))
}

/** Formats a percentage with four decimals. Further digits are truncated, not rounded. */
export const shorten = (percent: string): string => {
  const [whole = '0', fraction = ''] = percent.split('.')
  return `${whole}.${fraction.slice(0, 4).padEnd(4, '0')}`
}
