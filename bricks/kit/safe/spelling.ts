import type { RowRefusal } from '../definition/account'
import { comparableForm, lowerCase } from '../standards/unicode/mappings'
import { truncate } from '../truncate'

const INVISIBLE = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff]/g
const DASHES = /[\u2010-\u2015\u2212]/g

/**
 * Returns the form that all spellings of an id share. It ignores what exports and spreadsheets change: spaces, invisible characters, the
 * kind of dash, and unless ids are case-sensitive, also case and the padding of a whole number.
 *
 * @example
 * foldId(' INV-7', false) // => 'inv-7'
 */
export function foldId(id: string, isCaseSensitive: boolean): string {
  const tidy = comparableForm(id.replace(INVISIBLE, '').replace(DASHES, '-').replace(/\s+/g, ' ').trim())
  if (/^0x[0-9a-f]+$/i.test(tidy)) return tidy.toLowerCase()
  return isCaseSensitive ? tidy : lowerCase(tidy).replace(/^0*(\d+)(?:\.0+)?$/, '$1')
}

/** Refuses an id as another spelling of `known`. `fact` says how that one is known, such as “is also listed”. */
export function respelledRefusal(id: string, known: string, fact: string): RowRefusal {
  const setting = foldId(id, true) === foldId(known, true) ? '' : ', or turn on “Ids are case-sensitive”'
  return {
    code: 'item_id_respelled',
    message: `Item “${truncate(id, 70)}”: Its id is another spelling of “${truncate(known, 70)}”, which ${fact}.`,
    remedy: `If it is the same payment, have the source use only that spelling. Otherwise, give it a new id${setting}.`,
  }
}
