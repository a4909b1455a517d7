import { formatDuration } from '..'
import { quoteList } from '../documents/quote-list'
import { fieldName } from './describe'
import { stepsOf } from './path'
import type { Confirmed, ConfirmedRows } from './schema'

/** Says in sentences how a run finds the table of a page, the newest entry and the current row. */
export function describeSearch({ html, value, rows }: Confirmed): string[] {
  const marks = [
    'its columns',
    html?.titles && `the title ${quoteList(html.titles)}`,
    html?.labels && `the row ${quoteList(html.labels)}`,
    html?.id && `the id “${html.id}”`,
  ].filter(Boolean)
  const entries = stepsOf(value.path).flatMap((step) =>
    typeof step === 'object' && step.newest ? [step.newest.field.at(-1) ?? 'key'] : [],
  )
  return [
    ...(html ? [`The table is found in the page by ${marks.join(' and ')}.`] : []),
    ...entries.map((name) => `The value comes from the entry with the newest “${name}”.`),
    ...(rows?.take === 'current' ? [`A row is valid ${describeValidity(rows)}. A run fails if no row is valid.`] : []),
  ]
}

function describeValidity({ valid, end, stepMs }: ConfirmedRows): string {
  if (valid === 'until-next') return 'until the next one begins'
  if (end) return `from its time until ${quoteList(end.map(fieldName))}`
  return stepMs ? `for ${formatDuration(stepMs)} ${valid === 'until-time' ? 'until' : 'from'} its time` : 'during its period'
}
