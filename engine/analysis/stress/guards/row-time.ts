import { formatDuration } from '../../../../bricks/kit'
import { findBrick, newestBrick } from '../../../workflow/compile/resolve'
import type { GraphNode } from '../../../workflow/graph/graph'
import type { Target } from '../cases'
import { readNumbers, rowDates } from '../defects/records'
import { datedRecordOf } from '../defects/stopped-series'
import type { ProbedReply } from '../probe'
import type { FieldTime } from '../reply/timestamps'
import { type Candidate, type GuardContext, insertion, wiresAfter } from './candidate'
import { dateOrderOf, maxAgeFor, newestPerField } from './max-age'

/** The settings that could give a brick which parses a format its `time` output. The guard’s test rejects the wrong ones. */
const TIME_SETTINGS: Record<'CSV' | 'XML', (time: FieldTime) => GraphNode['config'][]> = {
  CSV: ({ field, parts = [field] }) => {
    const names = (field.headers ?? []).map((_, line) => parts.map(({ headers }) => headers?.[line]))
    const positions = parts.map(({ pattern }) => pattern.replace('column ', ''))
    return [...names, positions].map((columns) => ({ timeColumn: columns.join(', ') }))
  },
  XML: ({ field }) => [...new Set([field.pattern.replace(/^.*\//, ''), field.pattern])].map((timePath) => ({ timePath })),
}

/** Age checks for a value from a table or from XML: a Max age that gets the time of the value’s own row. */
export function rowTimeCandidates(target: Target, context: GuardContext): Candidate[] {
  const { graph, stressContext } = context
  const maxAge = newestBrick(stressContext.catalogue, 'max-age')
  const [reply] = target.replies
  if (!reply) return []
  // If rows have their own dates, the time of the whole document would let a series that has stopped pass.
  const own = new Set(rowDates(reply).map(({ pattern }) => pattern))
  const times = reply.times.filter(({ field }) => own.size === 0 || own.has(field.pattern))
  return wiresAfter(target, context).flatMap(({ from, to }) => {
    const reader = graph.nodes.find(({ id }) => id === from.node)
    const format = reader && findBrick(stressContext.catalogue, reader.brick, reader.version)?.data?.parsedFormat
    if (!maxAge || !reader || !format || from.port !== 'value') return []
    // A confirmation replaces the settings that are tried here.
    if (target.readers.some(({ id }) => id === reader.id)) return []
    // A list has the times of all its rows, so the oldest one must pass too.
    const oldest = (time: FieldTime) => times.findLast(({ field }) => field.pattern === time.field.pattern) ?? time
    return newestPerField(times).flatMap((time) => {
      const maxAgeMs = maxAgeFor(reader.config.take === 'all' ? oldest(time) : time, stressContext.nowMs)
      const stopped = reader.config.take === 'all' ? undefined : stoppedAt(reply, time, stressContext.nowMs - maxAgeMs)
      const refusal = stopped ? `. It also refuses the current value, which is dated ${stopped.field.text}` : ''
      const isSet = reader.config.timeColumn !== undefined || reader.config.timePath !== undefined
      const order = reader.config.dateOrder === undefined ? dateOrderOf(time) : {}
      return (isSet ? [{}] : TIME_SETTINGS[format](time)).map((settings) => {
        const place = Object.values(settings).map((name) => ` (“${name}”)`)
        const title = `Add a Max age of ${formatDuration(maxAgeMs)} after ${reader.id}, with the time of the value’s row${place}${refusal}`
        const extraWire = { from: { node: reader.id, port: 'time' }, port: 'time', settings: { ...settings, ...order } }
        const fix = { kind: 'insert', title, brick: maxAge.id, config: { maxAgeMs }, on: { to }, extraWire } as const
        return { ...insertion('max-age', fix, maxAge.version, graph), refusesCleanRun: stopped !== undefined }
      })
    })
  })
}

/** The date of the newest number that the workflow reads, if it is before `earliestMs`. Its series has then stopped already. */
function stoppedAt(reply: ProbedReply, { field }: FieldTime, earliestMs: number): FieldTime | undefined {
  const dates = readNumbers(reply).flatMap((value) => datedRecordOf(reply, value)?.time ?? [])
  const [newest] = dates.filter((date) => date.field.pattern === field.pattern).sort((a, b) => b.timeMs - a.timeMs)
  return newest && newest.timeMs < earliestMs ? newest : undefined
}
