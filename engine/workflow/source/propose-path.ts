import type { Json } from '../../../bricks/kit'
import { formatPath, ROW, type Step } from '../../../bricks/kit/confirmed/path'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import { find, type Row, rowsAt, type Source, sourceChanged, textAt } from '../../../bricks/kit/confirmed/source'
import { isJsonObject } from '../../../bricks/kit/json/json-fields'
import { analyzeList, type ListOnPath } from './analyze-list'
import type { Findings, SourceChoices } from './choices'
import { fieldsOfRow, isFlatList, MAX_TUPLE } from './fields'
import { isTimeText, looksLikeTime } from './propose-time'
import { proposeEntry } from './time/newest-entry'

/** The path of the value, with `[*]` at the list that holds its rows. */
export interface ProposedPath {
  steps: Step[]
  list: ListOnPath | undefined
  lengths: Record<string, number>
}

/**
 * Turns the path of a clicked value into one that finds it again tomorrow. An index becomes the item’s label, and a series becomes rows, of
 * which the newest is read. Only an item with neither keeps its position.
 */
export function proposePath(source: Source, clicked: readonly Step[], choices: SourceChoices, findings: Findings): ProposedPath {
  // An XML element that occurs once is a list of one.
  if (
    source.isXml &&
    choices.take !== undefined &&
    choices.take !== 'one' &&
    clicked.length > 1 &&
    !clicked.some((step) => typeof step !== 'string')
  )
    return proposePath(source, clicked.toSpliced(-1, 0, 0), choices, findings)
  const { doubts } = findings
  const given = clicked.indexOf(ROW)
  const sample = given < 0 ? undefined : sampleRow(source, clicked)
  const { location } = find(source, clicked, sample)
  const valueAt = (length: number) => find(source, clicked.slice(0, length), sample).value
  const concrete = clicked.map((step, at) => (step === ROW || typeof step === 'number' ? (location[at] ?? step) : step))
  const lists = new Map<number, ListOnPath>()
  const analyze = (at: number) => lists.set(at, analyzeList(source, concrete, at, {})).get(at)
  const tuples: number[] = []
  for (const [at, step] of clicked.entries()) {
    const list = valueAt(at)
    // An object whose keys are dates or numbers is a list too, except a row of a CSV file without a header.
    const isListKey =
      typeof step === 'string' && isJsonObject(list) && (isTimeText(step) || (isNumbered(Object.keys(list)) && !source.checkRow))
    if (typeof step !== 'number' && step !== ROW && !isListKey) continue
    const isSeries = analyze(at)?.time.length
    const isInRow = [...lists.keys()].some((outer) => outer === at - 1)
    if (step !== ROW && (!isSeries || isInRow) && isFlatList(list) && list.length <= MAX_TUPLE) tuples.push(at)
  }
  const wantsRows = choices.take !== undefined && choices.take !== 'one'
  const plain = [...lists.keys()].filter((at) => !tuples.includes(at))
  const byTime = choices.take === 'newest' || choices.take === 'oldest' || choices.take === 'current'
  const byPosition = choices.take === 'one' && choices.where !== undefined && Object.keys(choices.where).length === 0
  const dated = plain.filter((at) => (byTime ? lists.get(at)?.isDated : lists.get(at)?.time.length))
  const innermost = dated.findLast((at) => lists.get(at)?.time.length) ?? dated[0]
  const series = choices.take === 'all' || byPosition || (choices.entry === 'same' && innermost !== plain.at(-1)) ? undefined : innermost
  const inner = byPosition ? undefined : plain.at(-1)
  const rowAt = given >= 0 ? given : (series ?? inner ?? (wantsRows ? (tuples.at(-1) ?? objectOfRows(source, concrete, valueAt)) : -1))

  const steps: Step[] = []
  const lengths: Record<string, number> = {}
  for (const [at, step] of clicked.entries()) {
    const { where = [], isUnique, rows = [] } = (!tuples.includes(at) && lists.get(at)) || {}
    const filter = where.flatMap(({ steps: own, text }) =>
      own.length === at + 2 && typeof own[at + 1] === 'string' ? [[String(own[at + 1]), text] as const] : [],
    )
    const outer = at < rowAt && !tuples.includes(at) ? lists.get(at) : undefined
    const entry = outer && proposeEntry(source, steps, outer, choices, findings)
    if (at === rowAt) steps.push(ROW)
    else if (entry) steps.push(entry)
    else if (typeof step !== 'number') steps.push(step)
    else if (
      !(byPosition && at === plain.at(-1)) &&
      isUnique &&
      filter.length > 0 &&
      filter.length === where.length &&
      !lists.get(at)?.time.length
    )
      steps.push({ where: filter })
    else {
      const list = valueAt(at)
      lengths[formatPath(steps)] = Array.isArray(list) ? list.length : 1
      if (rows.length > 1 && !tuples.includes(at))
        doubts.push(`The items of ${formatPath(steps)} have no label, so a change of their order would go unnoticed.`)
      steps.push(step)
    }
  }
  if (rowAt < 0) return { steps, list: undefined, lengths }
  // In the newest entry, the picked row may have another position.
  const labels = given < 0 && steps.some((step) => typeof step === 'object' && step.newest) ? (lists.get(rowAt)?.where ?? []) : []
  const hasLabels = (row: Row) =>
    labels.every(({ steps: own, text }) => textAt(source, [...steps.slice(0, rowAt), ...own.slice(rowAt)], row) === text)
  const same: Step[] =
    labels.length > 0
      ? rowsAt(source, steps)
          .filter(hasLabels)
          .map(({ key }) => key)
      : [concrete[rowAt] ?? 0]
  const key: Step | undefined = same.find((each) => each === concrete[rowAt]) ?? same[0]
  if (key === undefined) throw sourceChanged(`The newest entry has no row with “${labels[0]?.text}”.`)
  return { steps, list: analyzeList(source, steps.with(rowAt, key), rowAt, choices), lengths }
}

/** Returns the lengths of the lists outside the rows in which fields have a later position than the first. If one grows, they are outdated. */
export function lengthsAround(source: Source, fields: readonly Step[][]): Record<string, number> {
  const lists = fields.flatMap((steps) => steps.flatMap((step, at) => (typeof step === 'number' && step > 0 ? [steps.slice(0, at)] : [])))
  return Object.fromEntries(
    lists.flatMap((steps) => {
      const list = steps.includes(ROW) || source.checkRow ? undefined : find(source, steps).value
      return Array.isArray(list) ? [[formatPath(steps), list.length]] : []
    }),
  )
}

const isNumbered = (keys: readonly string[]): boolean => keys.length > 1 && keys.every((key) => /^\d+$/.test(key))

/** Returns the first row that has a number at a path with `[*]`, or the last if only that has a time, as below rows of metadata. */
function sampleRow(source: Source, steps: readonly Step[]): Row | undefined {
  const rows = rowsAt(source, steps)
  const hasNumber = (row: Row) => looksNumeric(textAt(source, steps, row))
  const ends = [rows.find(hasNumber), rows.findLast(hasNumber)]
  return (
    ends.find((row) => row && fieldsOfRow(source, steps.slice(0, steps.indexOf(ROW) + 1), row).some(looksLikeTime)) ?? ends[0] ?? rows[0]
  )
}

/** Returns the position of the innermost object whose fields are alike, as in `{"hot": {"balance": 1}, "cold": {"balance": 2}}`. */
function objectOfRows(source: Source, steps: readonly Step[], valueAt: (length: number) => Json | undefined): number {
  const isAlike = (at: number) => {
    const each = steps.with(at, ROW)
    return isJsonObject(valueAt(at)) && rowsAt(source, each).filter((row) => looksNumeric(textAt(source, each, row))).length > 1
  }
  const outer = [...steps.keys()].slice(0, -1).findLast(isAlike)
  return outer ?? steps.length - 1
}
