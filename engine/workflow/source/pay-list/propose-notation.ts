import type { Json } from '../../../../bricks/kit'
import { readWithMark } from '../../../../bricks/kit/numbers/written-number'
import { digitsIn, hasSeparator, isAmbiguous, marksIn } from '../../../../bricks/kit/pay-list/amounts'
import { cellOf } from '../../../../bricks/kit/pay-list/cells'
import { hasCase } from '../../../../bricks/kit/pay-list/check-rows'
import type { ConfirmedList, PayList } from '../../../../bricks/kit/pay-list/schema'
import type { ListChoices, ListQuestion } from './choices'

/** The rows of a list, how they are read, and what is decided. The functions add to `questions`. */
export interface Sample {
  rows: readonly Json[]
  list: PayList
  choices: ListChoices
  questions: ListQuestion[]
}

/** Proposes the number format, and asks for the decimal mark if the amounts have both, or could have either. */
export function proposeFormat({
  rows,
  list,
  choices,
  questions,
}: Sample): Pick<ConfirmedList, 'decimalMark' | 'thousandsSeparator' | 'twoDecimals'> {
  const { reads, confirmed } = list
  const digits = reads.amounts.flatMap(({ field }) => digitsIn(rows, field))
  const shown = marksIn(digits)
  // The confirmation of a template’s sample says nothing about the list that has replaced it.
  const earlier = confirmed?.amounts[0]?.token === reads.amounts[0]?.token ? confirmed : undefined
  const ambiguous = digits.find(isAmbiguous)
  const decimalMark = choices.decimalMark ?? (shown.length === 1 ? shown[0] : earlier?.decimalMark)
  if (decimalMark === undefined) {
    const exampleOf = (mark: 'point' | 'comma') => ambiguous ?? digits.find((text) => marksIn([text])[0] === mark) ?? ''
    const options = (['point', 'comma'] as const).map((mark) => ({
      label: `A ${mark}: ${exampleOf(mark)} is ${readWithMark(exampleOf(mark), mark)}`,
      choices: { decimalMark: mark },
    }))
    if (ambiguous !== undefined || shown.length > 1)
      questions.push({ choice: 'decimalMark', text: 'Which decimal mark do the amounts have?', options })
    return {}
  }
  const separates =
    digits.some((text) => hasSeparator(text, decimalMark)) || (earlier?.decimalMark === decimalMark && earlier.thousandsSeparator)
  const readable = rows.flatMap((row) => reads.amounts.map(({ field }) => digitsIn([row], field)[0] ?? ''))
  const hasCents = readable.length > 1 && readable.every((text) => /[.,]\d\d$/.test(text))
  return { decimalMark, ...(separates && { thousandsSeparator: true }), ...(hasCents && { twoDecimals: true }) }
}

/** Proposes the case of the ids. An earlier one is never dropped unasked, because respelled ids would be paid again. */
export function proposeIdCase({ rows, list: { reads, confirmed }, choices, questions }: Sample): ConfirmedList['idCase'] {
  if (choices.idCase) return choices.idCase
  const ids = rows.map((row) => cellOf(row, reads.id)).filter((id) => typeof id === 'string')
  const [only, other] = (['lower', 'upper'] as const).filter((idCase) => ids.every((id) => hasCase(id.trim(), idCase)))
  const shown = only && !other ? only : 'mixed'
  if (confirmed?.id !== reads.id || (confirmed.idCase === 'mixed' && confirmed.amounts[0]?.token !== reads.amounts[0]?.token)) return shown
  const odd = ids.find((id) => !hasCase(id.trim(), confirmed.idCase))
  if (odd !== undefined)
    questions.push({
      choice: 'idCase',
      text: `The confirmed ids were in ${confirmed.idCase} case, and “${odd.slice(0, 70)}” is not. Can this job have paid it in another spelling?`,
      options: [
        { label: 'Yes, refuse such ids', choices: { idCase: confirmed.idCase } },
        { label: `No, ids are in ${shown} case`, choices: { idCase: shown } },
      ],
    })
  return confirmed.idCase
}
