// Unicode’s stability policy fixes the case pairs and the normalization of characters once they are assigned. So the host maps only what
// Unicode 15.1 had, the tables add what came until 17.0, and later characters stay as they are.
import { edgesOf, isCommonText, rangesOf } from './ranges'
import { ASSIGNED_15, CASE_PAIRS_SINCE_15, DECOMPOSITIONS_SINCE_15 } from './tables.gen'

function unpackTables() {
  const entriesOf = (table: string) => table.split(' ').map(([from = '', ...to]) => [from, to.join('')] as const)
  // The two last planes of private use, the tags and the variation selectors lie beyond the table.
  const assigned = `${rangesOf(edgesOf(ASSIGNED_15))}\u{e0000}-\u{10ffff}`
  return {
    newer: new RegExp(`([^${assigned}])`, 'u'),
    lower: new Map(entriesOf(CASE_PAIRS_SINCE_15)),
    upper: new Map(entriesOf(CASE_PAIRS_SINCE_15).map(([upper, lower]) => [lower, upper])),
    decomposed: new Map(entriesOf(DECOMPOSITIONS_SINCE_15)),
  }
}

let tables: ReturnType<typeof unpackTables> | undefined

function mapText(text: string, table: 'lower' | 'upper' | 'decomposed', byHost: (text: string) => string): string {
  if (isCommonText(text)) return byHost(text)
  tables ??= unpackTables()
  const { newer, [table]: additions } = tables
  // An old small letter can gain a new capital, so upper case is checked for each character. The other mappings need their context.
  const parts = table === 'upper' ? [...text] : text.split(newer)
  return parts
    .map((part) => {
      const mapped = byHost(part)
      return additions.has(part) || newer.test(part) || newer.test(mapped) ? (additions.get(part) ?? part) : mapped
    })
    .join('')
}

/** Converts a text to lower case with the mappings of Unicode 17.0. */
export const lowerCase = (text: string): string => mapText(text, 'lower', (part) => part.toLowerCase())

/** Converts a text to upper case with the mappings of Unicode 17.0. */
export const upperCase = (text: string): string => mapText(text, 'upper', (part) => part.toUpperCase())

/** Returns a form for comparing texts: NFC, except that characters newer than Unicode 15.1 are decomposed and keep their order. */
export const comparableForm = (text: string): string => mapText(text, 'decomposed', (part) => part.normalize('NFC'))
