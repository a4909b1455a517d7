import { describeTexts } from '../../../bricks/kit/confirmed/describe'
import { formatPath } from '../../../bricks/kit/confirmed/path'
import { readTimestamp } from '../../../bricks/kit/time/timestamp'
import { type ListOnPath, namesRow } from './analyze-list'
import type { Findings, SourceChoices, SourceQuestion } from './choices'
import type { Field } from './fields'

type Options = SourceQuestion['options']

const MAX_LABEL_OPTIONS = 3

const option = (label: string, choices: SourceChoices): Options => [{ label, choices }]
const filterOf = (fields: readonly Field[]) => Object.fromEntries(fields.map(({ steps, text }) => [formatPath(steps), text]))

/** Asks how a run finds the clicked row again, unless a label names its thing or the rows are plainly one series. */
export function askHowToFindRow(
  list: ListOnPath,
  isColumn: boolean,
  { take }: SourceChoices,
  { questions }: Findings,
  reachesAhead: boolean,
): void {
  const isSeries = list.time.length > 0
  if (list.rows.length < 2 || (take !== undefined && !(isSeries && (take === 'newest' || take === 'current')))) return
  const options = isSeries
    ? optionsInSeries(list, take === undefined, take ?? (reachesAhead ? undefined : 'newest'))
    : optionsInTable(list, isColumn, reachesAhead)
  if (options.length > 1) questions.push({ choice: 'take', text: 'Which row should a run read when the rows change?', options })
}

/** Without `take`, the options only choose the series, and its row is proposed afterwards. */
function optionsInSeries({ row, time, where, groups, isUnique }: ListOnPath, isOpen: boolean, take: SourceChoices['take']): Options {
  const newest = (fields: readonly Field[]) => {
    const filter = filterOf(fields)
    const label = `${take ? `The ${take} row` : 'One of the rows'}${fields.length > 0 ? ` where ${describeTexts(filter)}` : ''}`
    return option(isUnique || fields !== where ? label : `${label}, by its position among rows with the same time`, {
      ...(take && { take }),
      where: filter,
    })
  }
  const [key] = time
  const isPeriod = isOpen && key && typeof row.key === 'string' && readTimestamp(row.key, 'period')
  return [
    ...groups.slice(0, MAX_LABEL_OPTIONS).flatMap((group) => newest([...where, group])),
    ...newest(where),
    ...(isPeriod ? option(`Always ${row.key}`, { take: 'one', where: { [formatPath(key)]: String(row.key) } }) : []),
  ]
}

function optionsInTable(list: ListOnPath, isColumn: boolean, reachesAhead: boolean): Options {
  const { rows, row, keys, where, isDated, isUnique } = list
  const end = row.key === rows[0]?.key ? 'first' : row.key === rows.at(-1)?.key ? 'last' : undefined
  const isLabelled = isUnique && where.length > 0
  if (isLabelled && (namesRow(list) || (!end && !isDated && keys.length < 2))) return []
  const filters = keys.length > 0 ? keys.slice(0, MAX_LABEL_OPTIONS).map((key) => [key]) : isLabelled ? [where] : []
  const labelled = filters
    .map(filterOf)
    .flatMap((filter) => option(`The row where ${describeTexts(filter)}`, { take: 'one', where: filter }))
  const all = option('All rows', { take: 'all' })
  const current = reachesAhead ? option('The row that is valid now', { take: 'current' }) : []
  const newest = isDated ? [...current, ...option('The newest row', { take: 'newest' })] : []
  if (isColumn) return [...newest, ...all]
  const position = typeof row.key === 'number' ? option(`Row ${row.key + 1} of exactly ${rows.length}`, { take: 'one', where: {} }) : []
  return [
    ...labelled,
    ...newest,
    ...(end && !isDated ? option(`Always the ${end} row`, { take: end }) : []),
    ...(isLabelled ? [] : [...all, ...position]),
  ]
}
