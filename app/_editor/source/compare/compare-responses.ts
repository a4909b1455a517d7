import { Fault, type FaultData, type Json } from '@/bricks/kit'
import { pathsOf } from '@/bricks/kit/confirmed/describe'
import { openConfirmed } from '@/bricks/kit/confirmed/open-text'
import { formatPath, ROW, stepsOf } from '@/bricks/kit/confirmed/path'
import { readConfirmed } from '@/bricks/kit/confirmed/read-confirmed'
import type { Confirmed } from '@/bricks/kit/confirmed/schema'
import { labelReader } from '@/bricks/kit/confirmed/select-rows'
import { describePlace, type Location, type Row, rowsAt, type Source, textAt } from '@/bricks/kit/confirmed/source'
import { isJsonObject } from '@/bricks/kit/json/json-fields'
import { type ConfirmedSource, choicesOf, proposeSource } from '@/engine/workflow/source'
import { childOf, locate, marksOf, pathIn, withLeading } from '../response/marks'
import { columnsIn, keysIn } from '../response/outline'
import type { Change } from '../response/view'

/** An earlier confirmation of a source, with its response if the workflow stores it. */
export interface Earlier extends Pick<ConfirmedSource, 'format' | 'confirmed' | 'combine'> {
  sample: string | undefined
}

type Changes = Map<string, Change>

/** The departure is named in any case, so only this many rows are searched for its place. */
const SEARCHED_ROWS = 2000

/** Compares a response with the confirmed one: why a run refuses it, if it does, and what is highlighted in each of them. */
export function compareResponses(earlier: Earlier, text: string, source: Source | undefined) {
  const { format, confirmed, sample } = earlier
  const departure = findDeparture(earlier, text)
  const before =
    sample === undefined
      ? undefined
      : proposeSource(
          sample,
          { format, ...choicesOf(confirmed), ...(confirmed.rows?.take === 'current' && { take: 'newest' }) },
          { nowMs: 0 },
        )
  const old = before?.response?.source
  const [changes, gone]: [Changes, Changes] = [new Map(), new Map()]
  if (source && departure) {
    markPlaces(source, confirmed, departure.message, changes)
    markNewRows(source, confirmed, changes)
    if (old) {
      markExtraFields(source, old, confirmed, 'new', changes)
      markExtraFields(old, source, confirmed, 'gone', gone)
      markMissingRows(old, source, confirmed, gone)
    }
  }
  const earlierView = before && old && { source: old, changes: gone, marks: withLeading(marksOf(old, before), gone.keys()) }
  return { departure, changes, earlierView }
}

/** Reads the response as a run does, and returns its fault. */
export function findDeparture({ format, confirmed }: Pick<Earlier, 'format' | 'confirmed'>, text: string): FaultData | undefined {
  try {
    readConfirmed(openConfirmed(text, format, confirmed), confirmed, Date.now())
    return undefined
  } catch (error) {
    if (error instanceof Fault) return error.toJSON()
    throw error
  }
}

/** Returns the rows that pass the confirmed filter, with their paths and labels. A response without the list has none. */
function rowsOf(source: Source, { value, rows }: Confirmed): { row: Row; path: string; label: string }[] {
  const steps = stepsOf(value.path)
  const list = rows && locate(source, formatPath(steps.slice(0, steps.indexOf(ROW))))
  if (!list) return []
  const labelOf = labelReader(source, rows.labelBy)
  const filter = Object.entries(rows.where ?? {}).map(([path, text]) => [stepsOf(path), text] as const)
  try {
    return rowsAt(source, steps)
      .filter((row) => filter.every(([field, text]) => textAt(source, field, row) === text))
      .slice(0, SEARCHED_ROWS)
      .map((row) => ({ row, path: pathIn(source, [...list, row.key]), label: labelOf(row) }))
  } catch (error) {
    if (error instanceof Fault) return []
    throw error
  }
}

/** Marks the fields that a run reads, and that the fault names. A stored fault names them only in its message. */
function markPlaces(source: Source, confirmed: Confirmed, message: string, changes: Changes): void {
  const rows = rowsOf(source, confirmed).map(({ row }) => row)
  for (const path of pathsOf(confirmed))
    for (const row of stepsOf(path).includes(ROW) ? rows : [undefined]) {
      const location = locate(source, path, row)
      const place = location && describePlace(source, location)
      if (location && [' ', ',', ':'].some((next) => message.includes(place + next))) changes.set(pathIn(source, location), 'changed')
    }
}

function markNewRows(source: Source, confirmed: Confirmed, changes: Changes): void {
  const { include, leaveOut = [], blank = [], total } = confirmed.rows ?? {}
  if (!include) return
  const known = new Set([...include, ...leaveOut, ...blank, ...(total && 'label' in total ? [total.label] : [])])
  for (const { path, label } of rowsOf(source, confirmed)) if (!known.has(label)) changes.set(path, 'new')
}

function markMissingRows(old: Source, source: Source, confirmed: Confirmed, gone: Changes): void {
  if (!confirmed.rows?.include && confirmed.rows?.take !== 'one') return
  const labels = new Set(rowsOf(source, confirmed).map(({ label }) => label))
  for (const { path, label } of rowsOf(old, confirmed)) if (!labels.has(label)) gone.set(path, 'gone')
}

/** Marks the fields and columns of `own` that `other` lacks. Rows come and go, so they are not compared here. */
function markExtraFields(own: Source, other: Source, { value }: Confirmed, change: Change, changes: Changes): void {
  const steps = stepsOf(value.path)
  const rowsPath = steps.includes(ROW) ? formatPath(steps.slice(0, steps.indexOf(ROW))) : undefined
  function visit(mine: Json | undefined, theirs: Json | undefined, location: Location) {
    const path = pathIn(own, location)
    const [columns, otherColumns] = [columnsIn(mine, own.describe ? 1 : 2), columnsIn(theirs, 1)]
    if (columns && otherColumns) {
      const extra = columns.filter(({ name }) => !otherColumns.some((column) => column.name === name))
      for (const column of extra) changes.set(`${path}[*]${formatPath(column.steps).slice(1)}`, change)
    }
    if (Array.isArray(mine) && Array.isArray(theirs)) visit(mine[0], theirs[0], [...location, 0])
    else if (isJsonObject(mine) && isJsonObject(theirs) && path !== rowsPath)
      for (const key of keysIn(mine)) {
        const isColumn = typeof location.at(-1) === 'number' && changes.has(path.replace(/\d+\]$/, '*]') + formatPath([key]).slice(1))
        if (childOf(theirs, key) !== undefined) visit(childOf(mine, key), childOf(theirs, key), [...location, key])
        else if (!isColumn) changes.set(pathIn(own, [...location, key]), change)
      }
  }
  visit(own.tree, other.tree, [])
}
