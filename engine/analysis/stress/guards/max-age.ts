import { formatDuration, isPrice, plainValue, serializeValue } from '../../../../bricks/kit'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { groupBy } from '../../../protocol/agree/group-by'
import { newestBrick } from '../../../workflow/compile/resolve'
import type { GraphNode } from '../../../workflow/graph/graph'
import type { Target } from '../cases'
import { jsonLayout } from '../reply/json-layout'
import { type FieldTime, timestampsIn } from '../reply/timestamps'
import { type Candidate, type GuardContext, insertion, replacement, wiresAfter } from './candidate'

const HOUR_MS = 3_600_000

/** Age checks for a source: in the settings of a brick that lists the source, or as a Max age brick on a wire that has its timestamp. */
export const maxAgeCandidates = (target: Target, context: GuardContext): Candidate[] => [
  ...settingCandidates(target, context),
  ...wireCandidates(target, context),
]

/**
 * Returns the max age to propose: an hour for a live source, enough for a long weekend for a daily one, and two more intervals for a
 * monthly or quarterly one.
 */
export function maxAgeFor({ timeMs, intervalMs }: Pick<FieldTime, 'timeMs' | 'intervalMs'>, nowMs: number): number {
  const ageMs = nowMs - timeMs
  return ageMs < HOUR_MS / 2 ? HOUR_MS : Math.ceil((ageMs + Math.max(4 * DAY_MS, 2 * intervalMs)) / DAY_MS) * DAY_MS
}

/** The newest timestamp of each of the first few fields that hold one. */
export const newestPerField = (times: readonly FieldTime[]): FieldTime[] =>
  [...groupBy(times, ({ field }) => field.pattern).values()].flatMap((group) => group.slice(0, 1)).slice(0, 3)

/** The `dateOrder` setting that a timestamp needs, if any. */
export const dateOrderOf = ({ order }: Pick<FieldTime, 'timeMs' | 'order'>): GraphNode['config'] => (order ? { dateOrder: order } : {})

function wireCandidates(target: Target, context: GuardContext): Candidate[] {
  const { graph, clean, stressContext } = context
  const brick = newestBrick(stressContext.catalogue, 'max-age')
  return wiresAfter(target, context).flatMap(({ from, to }) => {
    const value = clean.traces[from.node]?.outputs[from.port]
    if (!brick || value === undefined) return []
    const fields = isPrice(value) ? [] : (jsonLayout(serializeValue(plainValue(value)))?.fields ?? [])
    const times = isPrice(value)
      ? [{ path: '', timeMs: value.timeMs, intervalMs: 0 }]
      : newestPerField(timestampsIn(fields, stressContext.nowMs)).map((time) => ({ ...time, path: time.field.path }))
    return times.map((time) => {
      const maxAgeMs = maxAgeFor(time, stressContext.nowMs)
      const config = { maxAgeMs, path: time.path, ...dateOrderOf(time) }
      const title = `Add a Max age of ${formatDuration(maxAgeMs)} after ${from.node}`
      return insertion('max-age', { kind: 'insert', title, brick: brick.id, config, on: { to } }, brick.version, graph)
    })
  })
}

/** A brick that lists sources in a setting takes `timePath` and `maxAgeMs` beside each `url`. One that does not fails the guard’s test. */
function settingCandidates({ source, replies }: Target, { graph, stressContext }: GuardContext): Candidate[] {
  const url = source.requests[0]?.request.url
  const isSource = (entry: GraphNode['config'][string]): entry is GraphNode['config'] =>
    typeof entry === 'object' && entry !== null && !Array.isArray(entry) && entry.url === url
  return graph.nodes.flatMap((node) => {
    if (!source.nodes.includes(node.id)) return []
    const { version, config } = node
    const [name, entries] = Object.entries(config).find(([, value]) => Array.isArray(value) && value.some(isSource)) ?? []
    if (name === undefined || !Array.isArray(entries)) return []
    return newestPerField(replies[0]?.times ?? []).map((time) => {
      const maxAgeMs = maxAgeFor(time, stressContext.nowMs)
      const guarded = entries.map((entry) =>
        isSource(entry) ? { ...entry, timePath: time.field.path, maxAgeMs, ...dateOrderOf(time) } : entry,
      )
      const title = `Ignore ${source.name} when it is older than ${formatDuration(maxAgeMs)}`
      return replacement('max-age', { kind: 'upgrade-node', title, node: node.id, version, config: { ...config, [name]: guarded } }, graph)
    })
  })
}
