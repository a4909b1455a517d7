import { Fault } from '../../fault'
import { ROW, stepsOf } from '../path'
import { timeReader } from '../read-time'
import { isMissing } from '../read-value'
import type { Confirmed } from '../schema'
import { contentOf, find, type Row, type Source, sourceChanged } from '../source'

/** Returns what a change of clocks does to rows with local times, or undefined if the rows have none. */
export function clockChangeOf(source: Source, { time, value, rows: rule }: Confirmed) {
  if (!time?.timeZone || !time.paths.some((path) => stepsOf(path).includes(ROW)) || rule?.take === 'one') return undefined
  const times = timeReader(source, time, { isEnd: rule?.valid === 'until-time' })
  /** A row without a time, such as a total, is not affected. If it is read, that reports the fault. */
  function timeOf(row: Row | undefined) {
    try {
      return times.read(row)
    } catch (error) {
      if (error instanceof Fault) return undefined
      throw error
    }
  }
  return {
    isRepeated: (row: Row): boolean => timeOf(row)?.instants.length === 2,
    /** Whether a row is an empty placeholder for the skipped hour. @throws {Fault} `source_changed` if its value would be counted. */
    isPlaceholder(row: Row): boolean {
      const { instants, text } = timeOf(row) ?? {}
      if (instants?.length !== 0) return false
      const isEmpty = isMissing(contentOf(source, find(source, stepsOf(value.path), row).value), value)
      if (!isEmpty && rule?.take === 'all')
        throw sourceChanged(`The row “${text}” has a value, but the clocks in ${time.timeZone} skip that time.`)
      return isEmpty
    },
    /** Returns how many evenly spaced rows the same span of local time has on an ordinary day. */
    usualCount(rows: readonly Row[]): number {
      const [first, last] = [timeOf(rows[0]), timeOf(rows.at(-1))]
      const elapsedMs = (last?.instants[0] ?? 0) - (first?.instants[0] ?? 0)
      return first && last && elapsedMs !== 0 ? ((rows.length - 1) * (last.timeMs - first.timeMs)) / elapsedMs + 1 : rows.length
    },
  }
}

export type ClockChange = ReturnType<typeof clockChangeOf>
