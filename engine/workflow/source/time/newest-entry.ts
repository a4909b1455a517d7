import { describeTexts } from '../../../../bricks/kit/confirmed/describe'
import { formatPath, ROW, type Step } from '../../../../bricks/kit/confirmed/path'
import { find, type Source } from '../../../../bricks/kit/confirmed/source'
import { type ListOnPath, namesRow } from '../analyze-list'
import type { Findings, SourceChoices } from '../choices'
import { attempt } from '../fields'
import { proposeTime } from '../propose-time'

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
  const step: Step = { where: [], newest: { field: inner.filter((each) => typeof each === 'string'), order: notation?.dateOrder } }
  const newestKey =
    notation && (isDated || rows.length === 1) && attempt(() => find(source, [...listSteps, step]).location[listSteps.length])
  if (typeof newestKey !== 'string' && typeof newestKey !== 'number') {
    if (isDated || typeof row.key === 'string' || where.some(({ text }) => /\d/.test(text)))
      findings.doubts.push(`A run always reads ${picked} of ${formatPath(listSteps)}, even if the source adds newer entries.`)
    return undefined
  }
  if (choices.entry === 'newest' || (time.length > 0 && newestKey === row.key)) {
    findings.questions.push(...own.questions)
    return step
  }
  findings.questions.push({
    choice: 'entry',
    text: `The entries of ${listSteps.length > 0 ? formatPath(listSteps) : 'the response'} have dates. Which one should a run read?`,
    options: [
      { label: 'The newest entry', choices: { entry: 'newest' } },
      { label: `Always ${picked}`, choices: { entry: 'same' } },
    ],
  })
  return undefined
}
