import { describeTexts } from '../../../../bricks/kit/confirmed/describe'
import { formatPath, ROW, type Step } from '../../../../bricks/kit/confirmed/path'
import { find, type Source } from '../../../../bricks/kit/confirmed/source'
import { monthOf } from '../../../../bricks/kit/time/calendar-names'
import { type ListOnPath, namesRow, namesThing } from '../analyze-list'
import type { Findings, SourceChoices } from '../choices'
import { attempt, type Field } from '../fields'
import { proposeTime } from '../propose-time'

/** Whether a label is the code of a thing, such as “price_SA1”, and not the name of an edition, such as “Q3” or “October report”. */
const isCode = (label: Field): boolean =>
  namesThing(label) && !/\s|\d\d|^(?:.?|\p{L}\p{Ll}+[-_]?)\d$/u.test(label.text) && monthOf(label.text.toLowerCase()) === undefined

/**
 * Decides about an outer list at `listSteps`, whose entries hold the rows. Returns the step that selects its newest entry, or undefined if
 * the picked entry stays. A path is tied to a date or a serial number only after a question or with a doubt.
 */
export function proposeEntry(
  source: Source,
  listSteps: readonly Step[],
  list: ListOnPath,
  choices: SourceChoices,
  findings: Findings,
): Step | undefined {
  const { where, row, rows, isDated, dateFields, time } = list
  if (choices.entry === 'same' || (rows.length === 1 && typeof row.key === 'number' && where.length === 0 && !choices.entry))
    return undefined
  if (time.length === 0 && namesRow(list) && !choices.entry && !where.some(({ name, text }) => name === 'name' && /\d/.test(text)))
    return undefined
  const label = describeTexts(Object.fromEntries(where.map(({ steps, text }) => [formatPath(steps), text])))
  const picked =
    typeof row.key === 'string' ? `“${row.key}”` : label && time.length === 0 ? `the entry where ${label}` : `entry ${row.key + 1}`
  const [date] = dateFields
  const inner = date?.slice(date.indexOf(ROW) + 1) ?? []
  const own: Findings = { questions: [], doubts: [] }
  const notation = date && attempt(() => proposeTime(source, [date], rows, choices, own))
  // If the list holds several series, the newest entry of another one must not be read.
  const labels = typeof row.key === 'string' && time.length > 0 ? [] : [...where, ...list.groups]
  const series = labels.filter((field) => where.includes(field) && field.steps.at(-2) === ROW && (time.length > 0 || isCode(field)))
  const ignored = labels.find((field) => !series.includes(field))
  const filter = series.map(({ steps, text }) => [String(steps.at(-1)), text] as const)
  const step: Step = { where: filter, newest: { field: inner.filter((each) => typeof each === 'string'), order: notation?.dateOrder } }
  const newestKey =
    notation && (isDated || rows.length === 1) && attempt(() => find(source, [...listSteps, step]).location[listSteps.length])
  const keepsLabel = time.length === 0 && series.length > 0 && !choices.entry
  if (keepsLabel || (typeof newestKey !== 'string' && typeof newestKey !== 'number')) {
    if (isDated || typeof row.key === 'string' || where.some(({ text }) => /\d/.test(text)))
      findings.doubts.push(`A run always reads ${picked} of ${formatPath(listSteps)}, even if the source adds newer entries.`)
    return undefined
  }
  if (choices.entry === 'newest' || (time.length > 0 && !ignored && newestKey === row.key)) {
    findings.questions.push(...own.questions)
    return step
  }
  findings.questions.push({
    choice: 'entry',
    text: `The entries of ${listSteps.length > 0 ? formatPath(listSteps) : 'the response'} have dates. Which one should a run read?`,
    options: [
      { label: `The newest entry${ignored ? `, whatever its ${ignored.name}` : ''}`, choices: { entry: 'newest' } },
      { label: `Always ${picked}`, choices: { entry: 'same' } },
    ],
  })
  return undefined
}
