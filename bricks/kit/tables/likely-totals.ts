import { hasLetter, unicodePattern } from '../standards/unicode/pattern'
import { checkSuspects } from './check-suspects'
import { isDate } from './row-times'
import { ALL_ITEMS, AVERAGE, HOMONYM, INSIDE_NAME, PROPER_NAME, TOTAL } from './total-labels'
import { significantDigits } from './total-sums'

type Rows = readonly (readonly string[])[]

/** A labelled row this close to the sum may be a total whose parts are rounded, or of which one is missing. */
const NEAR_SUM = 0.05
const NEAR_MEAN = 0.01

/** Whether rows have names, as opposed to a pure time series, in which no row is the sum of others. */
export function hasNames(rows: Rows): boolean {
  const [first = [], last = []] = [rows[0], rows.at(-1)]
  if (first[0] !== last[0] && isDate(first[0] ?? '') && isDate(last[0] ?? '')) return false
  return last.some((text, at) => text !== first[at] && [text, first[at] ?? ''].some((name) => hasLetter(name) && !isDate(name)))
}

const isWithin = (share: number, a: number, b: number): boolean => Math.abs(a - b) <= Math.abs(b) * share

/** How much suggests that a row is a total. */
export interface Suspicion {
  role: 'likely' | 'possible'
  /** For a row without a total’s label that equals a sum: whether nothing else suggests a total, neither its name nor the table’s total. */
  isSumOnly?: boolean
  /** Set if the table’s total includes the row, so that it equals a sum by chance. */
  isItem?: boolean
}

type Suspect = [row: number, Suspicion]

const LIKELY: Suspicion = { role: 'likely' }

/** Finds labelled rows that nearly add up or exceed all others, and rows with any label that add up too exactly for a coincidence. */
export function likelyTotals(rows: Rows, numbers: readonly number[], labels: readonly (string | undefined)[]): Suspect[] {
  const parts = numbers.filter((number, at) => number && labels[at] === undefined)
  const [sum, max] = [parts.reduce((a, b) => a + b, 0), parts.reduce((a, b) => Math.max(a, b), -Infinity)]
  const isNamed = hasNames(rows)
  const last = numbers.findLastIndex(Boolean)
  // A suspect is no part of a later total. A subtotal adds up the section since the suspect before it.
  let [above, count, section, sectionCount] = [0, 0, 0, 0]
  const judge = (number: number, at: number): Suspicion | undefined => {
    const label = labels[at]
    if (label) {
      const isNear = parts.length > 1 && !INSIDE_NAME.test(label) && [sum, above].some((other) => isWithin(NEAR_SUM, number, other))
      return parts.length > 0 && number > max && (isNear || (TOTAL.test(label) && !HOMONYM.test(label))) ? LIKELY : undefined
    }
    if (!isNamed) return undefined
    if (count > 1 && isWithin(NEAR_MEAN, number, above / count) && AVERAGE.test(rows[at]?.find(Boolean) ?? '')) return LIKELY
    const equals = (other: number) => isWithin(1e-12, number, other)
    const added = count === 0 ? (equals(sum - number) ? parts.length - 1 : 0) : equals(above) ? count : equals(section) ? sectionCount : 0
    if (added === 0) return undefined
    // In a table with subtotals, a section may have one row.
    if (lacksOwnName(rows, at) && (added > 1 || sectionCount < count)) return { role: 'likely', isSumOnly: hasItemName(rows, at) }
    if (added === 1) return undefined
    // Chance is ruled out by four digits from two parts, or by three digits from more. Above the last row, it takes more digits.
    const evidence = significantDigits(number) + Math.min(added, 3)
    if (evidence > (at === last ? 5 : 6)) return { role: 'likely', isSumOnly: true }
    const isPossible = evidence > 5 || ((at === last || count === 0) && (added > 2 || number >= 1000))
    return isPossible ? { role: 'possible', isSumOnly: true } : undefined
  }
  const suspects = numbers.flatMap((number, at): Suspect[] => {
    const suspicion = number ? judge(number, at) : undefined
    if (suspicion || labels[at]) [section, sectionCount] = [0, 0]
    else if (number) [above, count, section, sectionCount] = [above + number, count + 1, section + number, sectionCount + 1]
    return suspicion ? [[at, suspicion]] : []
  })
  const sums = suspects.flatMap(([at, { isSumOnly }]) => (isSumOnly === undefined ? [] : [at]))
  const verdicts = checkSuspects(numbers, labels, sums)
  return suspects.map(([at, suspicion]) => [
    at,
    verdicts.has(at) ? { ...suspicion, isSumOnly: false, isItem: verdicts.get(at) === 'item' } : suspicion,
  ])
}

/** Whether a row has the name of an item, whatever its other cells hold. A text that the row above has too names their group. */
function hasItemName(rows: Rows, at: number): boolean {
  const name = rows[at]?.find((text, column) => hasLetter(text) && text !== rows[at - 1]?.[column])
  if (name === undefined || !ALL_ITEMS.test(name)) return name !== undefined
  // At either end of a table, “All Regions” is a label in title case.
  return PROPER_NAME.test(name) && (/^(?:World|Global)/.test(name) || (at > 0 && at < rows.length - 1))
}

/** Whether a row is called “All” or the like, or has a blank where the rows above it have their names. */
function lacksOwnName(rows: Rows, at: number): boolean {
  const isName = (text = '') => hasLetter(text)
  const isBlankName = (column: number) =>
    isName(rows[at - 1]?.[column]) && (isName(rows[at - 2]?.[column]) || isName(rows[at - 3]?.[column]))
  const beforeLastNumber = rows[at]?.slice(0, rows[at].findLastIndex((text) => /\d/.test(text)) + 1) ?? []
  return Boolean(rows[at]?.some((text) => ALL_ITEMS.test(text))) || beforeLastNumber.some((text, column) => !text && isBlankName(column))
}

/** Finds the rows at the end of a time series that have a word in place of a date, such as “Max” or “Year to date”. */
export function summaryRows(rows: Rows): number[] {
  const end = rows.findLastIndex(([first = '']) => !unicodePattern(/^\p{L}\D*$/u).test(first)) + 1
  const isSeries = end > 1 && end < rows.length && [rows[0], rows[end - 1]].every((cells) => isDate(cells?.[0] ?? ''))
  return isSeries ? [...rows.keys()].slice(end).filter((at) => /\d/.test(rows[at]?.join() ?? '')) : []
}
