import { Fault } from '../../../bricks/kit'
import { compareWithTotal } from '../../../bricks/kit/confirmed/check-total'
import { formatPath, ROW, type Step, stepsOf } from '../../../bricks/kit/confirmed/path'
import { valueReader } from '../../../bricks/kit/confirmed/read-confirmed'
import { looksNumeric } from '../../../bricks/kit/confirmed/read-value'
import { type ConfirmedRows, type ConfirmedValue, MAX_LABELS } from '../../../bricks/kit/confirmed/schema'
import { labelReader } from '../../../bricks/kit/confirmed/select-rows'
import { type Row, type Source, textAt } from '../../../bricks/kit/confirmed/source'
import { quoteList } from '../../../bricks/kit/documents/quote-list'
import { type ListOnPath, mayChange } from './analyze-list'
import type { Findings, SourceChoices } from './choices'
import { fieldsAround, isPlainNumber, nameOf, readField } from './fields'
import { isDescription } from './propose-checks'
import { isMarkedNumber } from './propose-number'
import { proposeRoles, type Role } from './propose-roles'
import { isTimeText, timeTextOf } from './propose-time'

const MAX_NAMES = 3

/** A row as the user sees it. */
export interface ProposedRow {
  row: Row
  label: string
  role: Role
}

/** Proposes how all rows of a table are read: their labels and roles, their total, and which changes are expected. */
export function proposeTable(
  source: Source,
  { list, rows, value }: { list: ListOnPath; rows: readonly Row[]; value: ConfirmedValue },
  choices: SourceChoices,
  findings: Findings,
): { rule: Omit<ConfirmedRows, 'take'>; rows: ProposedRow[] } {
  const steps = stepsOf(value.path)
  const isSeries = list.time.length > 0
  const labelBy = (choices.labelBy?.map((field) => readField(field, source, steps, list.row)) ?? proposeLabels(source, list, rows)).map(
    formatPath,
  )
  const labelOf = labelReader(source, labelBy)
  const read = valueReader(source, value, rows)
  const amountAt = (at: readonly Step[], row?: Row) => {
    try {
      return value.as === 'decimal' ? read(at, row) : { value: '0', decimals: 0 }
    } catch (error) {
      if (error instanceof Fault) return undefined
      throw error
    }
  }
  const table = rows.map((row) => ({
    row,
    label: labelOf(row),
    amount: amountAt(steps, row),
    isUndated: isSeries && !isTimeText(timeTextOf(source, list.time, row)),
  }))
  const proposed = labelBy.length > 0 && value.as === 'decimal' ? proposeRoles(table, isSeries, choices, findings) : []
  // A row with a number that cannot be read is data, so that the user sees why it fails.
  const roles = table.map(({ row, label }, at): Role => {
    const role = proposed[at] ?? (choices.roles?.[label] === 'leave-out' ? 'leave-out' : 'include')
    const text = textAt(source, steps, row) ?? ''
    return role === 'blank' && (choices.skipMissing || looksNumeric(text) || isMarkedNumber(text)) ? 'include' : role
  })
  const labelsOf = (role: Role) => table.filter((_, at) => roles[at] === role).map(({ label }) => label)
  const [include, leaveOut, blank, totals] = [labelsOf('include'), labelsOf('leave-out'), labelsOf('blank'), labelsOf('total')]
  const both = [...leaveOut, ...blank, ...totals].find((label) => include.includes(label))
  if (both !== undefined || totals.length > 1)
    throw new Fault(
      'bad_confirmation',
      both === undefined
        ? `Several rows are the total: ${quoteList(totals)}.`
        : `Several rows have the label “${both}”, but only some count.`,
      {
        remedy: 'Choose the fields that tell the rows apart, and one row as the total.',
      },
    )
  const labels = new Set(table.map(({ label }) => label))
  const unused = Object.entries(choices.roles ?? {}).flatMap(([label, role]) => (role === 'include' || labels.has(label) ? [] : [label]))
  if (unused.length > 0) findings.doubts.push(`No row has the label ${quoteList(unused)}, so no row is left out for it.`)
  if (blank.length > 0) findings.doubts.push(`These rows have no value, and a run fails if they get one: ${quoteList(blank)}.`)

  const parts = table.flatMap(({ amount }, at) => (amount && roles[at] === 'include' ? [amount] : []))
  // “Total supply” may equal the reserves today, but is not their sum.
  const ownWords = new Set(steps.flatMap((step) => nameOf([step]).split(' ')).flatMap((word) => [word, `${word}s`, word.replace(/s$/, '')]))
  const namesTotal = (name: string) =>
    /\b(?:total|sum)\b/.test(name) &&
    name.split(' ').every((word) => ownWords.has(word) || /^(?:total|sum|grand|amount|value|usd)$/.test(word))
  const isTotalField = ({ steps: own, name }: { steps: Step[]; name: string }) => {
    const amount = !own.includes(ROW) && namesTotal(name) ? amountAt(own) : undefined
    return amount !== undefined && Number(amount.value) !== parts.length && compareWithTotal(parts, amount).addsUp
  }
  const totalField =
    choices.totalField ?? (totals.length === 0 && value.as === 'decimal' && fieldsAround(source, steps, list.row).find(isTotalField)?.steps)
  const totalPath = totalField && formatPath(typeof totalField === 'string' ? readField(totalField, source, [], undefined) : totalField)
  const changes = choices.changes ?? askForChanges(isSeries, include.length, findings)
  const listsLabels = labelBy.length > 0 && (changes === 'none' || changes === 'added')
  if (listsLabels && include.length > MAX_LABELS)
    throw new Fault('bad_confirmation', `The table has ${include.length} rows, and at most ${MAX_LABELS} can be confirmed by label.`, {
      remedy: 'Narrow the rows with a filter, or declare that rows come and go.',
    })
  const rule: Omit<ConfirmedRows, 'take'> = {
    ...(labelBy.length > 0 && { labelBy }),
    ...(listsLabels && { include }),
    ...(leaveOut.length > 0 && { leaveOut }),
    ...(blank.length > 0 && { blank }),
    ...(changes !== 'none' && { changes: changes === 'added' && listsLabels ? 'added' : 'any' }),
    ...(changes !== 'none' && labelBy.length > 0 && new Set(include).size < include.length && { labelsRepeat: true }),
    ...((changes === 'same-count' || (changes === 'none' && !listsLabels)) && { count: include.length }),
    ...(totals[0] !== undefined ? { total: { label: totals[0] } } : totalPath && { total: { path: totalPath } }),
  }
  return { rule, rows: table.map(({ row, label }, at) => ({ row, label, role: roles[at] ?? 'include' })) }
}

/** A row’s label is its time in a series, and otherwise its names and any other texts that tell it apart, with any that give its unit. */
function proposeLabels(source: Source, { time, fields, labels, keys }: ListOnPath, rows: readonly Row[]): Step[][] {
  const names = fields.filter(
    (field) =>
      keys.includes(field) && (field === fields[0] || (field === keys[0] && !isPlainNumber(field.value)) || !looksNumeric(field.value)),
  )
  const chosen = time.length > 0 ? [...time] : names.slice(0, MAX_NAMES).map(({ steps }) => steps)
  const distinct = (fields: readonly Step[][]) => new Set(rows.map(labelReader(source, fields.map(formatPath)))).size
  for (const field of [...fields.filter((each) => labels.includes(each) && !mayChange(each) && !looksNumeric(each.value)), ...labels]) {
    const isNeeded = distinct([...chosen, field.steps]) > distinct(chosen) || (chosen.length === 0 && rows.length === 1)
    const texts = new Set(rows.map((row) => textAt(source, field.steps, row)).filter(Boolean))
    if (chosen.length < 6 && !chosen.includes(field.steps) && (isNeeded || (isDescription(field) && texts.size > 1)))
      chosen.push(field.steps)
  }
  return chosen
}

function askForChanges(isSeries: boolean, count: number, { questions }: Findings): NonNullable<SourceChoices['changes']> {
  if (!isSeries) return 'none'
  questions.push({
    choice: 'changes',
    text: `The rows are a time series. Does it always have ${count} rows?`,
    options: [
      { label: `Always ${count}`, choices: { changes: 'same-count' } },
      { label: 'The number varies', choices: { changes: 'any' } },
    ],
  })
  return 'same-count'
}
