import { formatPath, ROW, ROW_KEY, type Step, stepsOf } from './path'
import type { Confirmed } from './schema'

/** Returns a short name for the field at a path: its last name, and any indices after it. */
export function fieldName(path: string): string {
  const steps = stepsOf(path)
  if (steps.at(-1) === ROW_KEY) return 'key'
  const at = steps.findLastIndex((step) => typeof step === 'string')
  const indices = steps.slice(at + 1).flatMap((step) => (typeof step === 'number' ? [`[${step}]`] : []))
  const [parent, name = 'value'] = [steps[at - 1], steps[at]]
  // A name such as “name” says little without the object that has it.
  const prefix = typeof parent === 'string' && (name === 'name' || name === 'id') ? `${parent}.` : ''
  return `${prefix}${String(name)}${indices.join('')}`
}

/** Writes fields and their texts as a phrase, such as “Metal is Gold and Unit is oz”. */
export const describeTexts = (texts: Readonly<Record<string, string>> = {}): string =>
  Object.entries(texts)
    .map(([path, text]) => `${fieldName(path)} is ${text === '' ? 'empty' : text}`)
    .join(' and ')

/** Writes every filter that leads to the value as a phrase: those on its path, and that of its rows. */
export function describeFilters({ value, rows }: Confirmed): string {
  const phraseOf = (step: Step) => {
    if (step === ROW) return [describeTexts(rows?.where)]
    return typeof step === 'object' ? step.where.map(([field, text]) => describeTexts({ [formatPath([field])]: text })) : []
  }
  return stepsOf(value.path).flatMap(phraseOf).filter(Boolean).join(' and ')
}

/** Says which value is read, such as “Price where Metal is Gold” or “Balance of 3 rows”. */
export function describeSelection({ value, rows }: Confirmed): string {
  const count = rows?.changes ? undefined : (rows?.include?.length ?? rows?.count)
  const which = !rows || rows.take === 'one' ? '' : rows.take === 'all' ? ` of ${count ?? 'all'} rows` : ` of the ${rows.take} row`
  const filter = describeFilters({ value, ...(rows && { rows }) })
  return `${fieldName(value.path)}${which}${filter && ` where ${filter}`}`
}

/** Returns the paths of all fields that a run reads. */
export const pathsOf = ({ value, time, rows, checks, lengths, when }: Confirmed): string[] => [
  value.path,
  ...(time?.paths ?? []),
  ...(rows?.end ?? []),
  ...(rows?.labelBy ?? []),
  ...(rows?.total && 'path' in rows.total ? [rows.total.path] : []),
  ...[rows?.where, checks, lengths, when].flatMap((record) => Object.keys(record ?? {}).sort()),
]

/** Returns the columns that a run reads from a CSV file. */
export const columnsOf = (confirmed: Confirmed): string[] => [
  ...new Set(pathsOf(confirmed).flatMap((path) => stepsOf(path).flatMap((step) => (typeof step === 'string' ? [step] : [])))),
]

/** Says why the parts of a setting that was written by hand do not fit together, if they do not. */
export function findContradiction(confirmed: Confirmed, isCsv: boolean): string | undefined {
  const { csv, html, value, time, rows } = confirmed
  const isInRow = (path: string) => stepsOf(path).includes(ROW)
  const hasLabels = rows && [rows.include, rows.leaveOut, rows.blank, rows.total && 'label' in rows.total].some(Boolean)
  const problems: [unknown, string][] = [
    [html && (csv || !isCsv), 'The part “html” belongs to the CSV format, where it replaces “csv”.'],
    [isCsv && confirmed.jsonInText, '“jsonInText” applies only to JSON and XML.'],
    [rows?.take === 'current' && !time?.paths.some(isInRow), 'The row that is valid now needs a time with [*].'],
    [
      rows?.take === 'current' &&
        !(rows.end || rows.stepMs || rows.valid === 'until-next' || time?.interval || time?.numbered || time?.format === 'period'),
      'The row that is valid now needs an end, or a step between at least two rows.',
    ],
    [
      rows?.take !== 'current' && (rows?.valid || rows?.end || rows?.stepMs),
      '“valid”, “end” and “stepMs” apply only to the row that is valid now.',
    ],
    [isCsv !== ((csv ?? html) !== undefined), 'The part “csv” belongs to the CSV brick, which requires it.'],
    [csv?.headerRow === 0 && csv.width === undefined, 'A file without a header needs “width”.'],
    [rows ? !isInRow(value.path) : pathsOf(confirmed).some(isInRow), '“rows” and a value path with [*] require each other.'],
    [(rows?.take === 'newest' || rows?.take === 'oldest') && !time?.paths.some(isInRow), 'The newest or oldest row needs a time with [*].'],
    [hasLabels && !rows.labelBy, 'Labels need “labelBy”.'],
    [rows?.take === 'all' && !rows.include && !rows.count && rows.changes !== 'any', 'All rows need “include”, “count” or “changes”.'],
    [rows?.total && (rows.take !== 'all' || value.as !== 'decimal'), 'A total needs all rows, read as decimals.'],
    [(time?.format === 'date' || time?.format === 'period') && !time.example, 'A date needs an “example”.'],
  ]
  return problems.find(([applies]) => applies)?.[1]
}
