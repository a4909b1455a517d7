import { Fault } from '../fault'
import type { Json } from '../json/json'
import { lowerCase, upperCase } from '../standards/unicode/mappings'
import { truncate } from '../truncate'
import { amountReader } from './amounts'
import { cellOf, originalOf, ROW_NOTES, withCell, writtenCell } from './cells'
import { currencyChecker } from './check-currency'
import type { ConfirmedList, PayList } from './schema'

/**
 * Returns the check of one row of a list, which gives the row with plain amounts. It throws a `Fault` for a row that departs from the
 * confirmation, or that is doubtful without one.
 */
export function payRowChecker(rows: readonly Json[], list: PayList): (row: Json) => Json {
  const { reads, confirmed } = list
  const checkCurrency = currencyChecker(rows, list)
  const readers = reads.amounts.map(({ field }) => ({ field, read: amountReader(rows, field, confirmed ?? {}) }))
  return (row) => {
    checkComplete(row, confirmed)
    checkId(row, reads.id, confirmed?.id === reads.id ? confirmed.idCase : 'mixed')
    checkCurrency(row)
    return readers.reduce((plain, { field, read }) => {
      const amount = read(row)
      return amount === undefined ? plain : withCell(plain, field, amount)
    }, row)
  }
}

function checkComplete(row: Json, confirmed: ConfirmedList | undefined): void {
  const problem = writtenCell(row, ROW_NOTES.problem)
  if (problem !== undefined)
    throw new Fault('row_damaged', truncate(problem, 300), { remedy: 'Correct the row. A cell that contains the delimiter needs quotes.' })
  const last = writtenCell(row, ROW_NOTES.endsIn)
  if (last === undefined || confirmed?.endsWithoutLineBreak) return
  throw new Fault('row_damaged', `The file ends in its “${truncate(last, 60)}” without a line break, so this row may be cut off.`, {
    remedy: 'End the file with a line break. If its program never writes one, confirm the list in Safe calls.',
  })
}

/** Whether an id has only letters of this case. Hex is the same id in either. */
export const hasCase = (id: string, idCase: ConfirmedList['idCase']): boolean =>
  idCase === 'mixed' || /^0x[\da-f]+$/i.test(id) || id === (idCase === 'lower' ? lowerCase(id) : upperCase(id))

function checkId(row: Json, field: string, idCase: ConfirmedList['idCase']): void {
  const [id, original] = [cellOf(row, field), originalOf(row, field)]
  // A spreadsheet saves 123456789012 as 1.23457E+11, which would be paid as a new id.
  if (original !== undefined && (original === id || /e/i.test(original)))
    throw new Fault('item_id_invalid', `Its id “${truncate(original, 60)}” is formatted as a number, so it may be another id.`, {
      remedy: 'Format the column as text in the spreadsheet, and restore its ids.',
    })
  if (typeof id === 'string' && !hasCase(id.trim(), idCase))
    throw new Fault(
      'id_case_changed',
      `Its id is not in ${idCase} case as the confirmed ids were, so it may have been paid in that spelling.`,
      {
        remedy: 'Write the id as before. If it is a new id, confirm the list again, with ids in mixed case.',
      },
    )
}
