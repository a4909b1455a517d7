import { ROW, stepsOf } from '../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import type { PortRef } from '../graph/graph'
import { choicesOf } from './choices'
import { proposeSource } from './confirm-source'
import { type AddBrick, type ConfirmedSource, drawSource } from './draw-sources'

/**
 * Returns the source as if it had no condition, if its value must be agreed by Median: the caller says so, or it has a fraction, as a live
 * price does. It then gets the guards that the condition had ruled out.
 */
export function withoutCondition(
  { source, sample, nowMs }: { source: ConfirmedSource; sample: string; nowMs: number },
  needsMedian: boolean,
): ConfirmedSource | undefined {
  const { when: _when, ...settings } = source.confirmed
  const { whole: _whole, ...value } = settings.value
  const confirmed = { ...settings, value }
  const { result, guards } = proposeSource(sample, { ...choicesOf(confirmed), format: source.format }, { nowMs, combine: source.combine })
  if (confirmed.value.as !== 'decimal' || !(needsMedian || String(result?.value).includes('.'))) return undefined
  // The dialog shows a range only if the condition is met, and the user may then have changed it or turned it off.
  const shown = proposeSource(sample, { ...choicesOf(source.confirmed), format: source.format }, { nowMs, combine: source.combine }).guards
  return {
    ...source,
    confirmed,
    guards: { maxAgeMs: guards.maxAgeMs, range: source.guards.range ?? (shown.range ? undefined : guards.range) },
  }
}

/** Returns an `add` that draws only one HTTP fetch, so that a value and its condition come from the same response. */
export function sharingFetch(add: AddBrick): AddBrick {
  let fetch: ReturnType<AddBrick> | undefined
  return (brick, config, inputs) => {
    if (brick !== 'http-fetch') return add(brick, config, inputs)
    fetch ??= add(brick, config, inputs)
    return fetch
  }
}

/** Adds the bricks that read a source’s condition apart from its value. Their output is null until the condition is met. */
export const drawCondition = (add: AddBrick, run: PortRef, source: ConfirmedSource, when: Record<string, string>) =>
  drawSource(add, run, { ...source, confirmed: readerOfCondition(source.confirmed, when), combine: 'count', guards: {} })

const isInRow = (path: string): boolean => stepsOf(path).includes(ROW)

/** Returns settings that read a field of the condition in place of the value. They give null until the condition is met. */
function readerOfCondition({ csv, time, rows, checks, lengths }: Confirmed, when: Record<string, string>): Confirmed {
  const paths = Object.keys(when)
  const inRow = paths.find(isInRow)
  const applicable = <T>(record: Record<string, T>) =>
    Object.fromEntries(Object.entries(record).filter(([path]) => inRow || !isInRow(path)))
  return {
    ...(csv && { csv }),
    value: { path: inRow ?? paths[0] ?? '$', as: 'text' },
    ...(inRow && rows && { rows: withoutTotal(rows), ...(time && { time }) }),
    ...(checks && { checks: applicable(checks) }),
    ...(lengths && { lengths: applicable(lengths) }),
    when,
  }
}

function withoutTotal({ total, ...rows }: NonNullable<Confirmed['rows']>): NonNullable<Confirmed['rows']> {
  return total && 'label' in total ? { ...rows, leaveOut: [...(rows.leaveOut ?? []), total.label] } : rows
}
