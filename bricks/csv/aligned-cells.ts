import { unicodePattern } from '../kit/standards/unicode/pattern'

/** A run of characters in a line, from `start` up to `end`. */
export interface Word {
  text: string
  start: number
  end: number
}

/** What tables aligned by spaces have in place of a missing number, since they cannot leave a cell empty. */
export const MISSING_MARK = /^(?:MM?|NA|N\/A|n\/a|NaN|[-*/.]+)$/

/** Splits a line at white space. Tabs advance to the next multiple of 8. */
export function wordsOf(line: string): Word[] {
  const expanded = line.split('\t').reduce((left, right) => left.padEnd((Math.floor(left.length / 8) + 1) * 8) + right)
  return [...expanded.matchAll(/"[^"]*"(?!\S)|[^ ]+/g)].map(({ 0: text, index }) => ({
    text: text.replace(/^"(.*)"$/, '$1'),
    start: index,
    end: index + text.length,
  }))
}

/** Whether a word is a number, a date, a time or a mark for a missing one. */
export const isValue = ({ text }: Word): boolean => unicodePattern(/^[^\p{L}\d]{0,2}\d/u).test(text) || MISSING_MARK.test(text)

const overlaps = (a: Word, b: Word): boolean => a.start < b.end && b.start < a.end
const isAdjacent = (left: Word | undefined, right: Word): boolean => left?.end === right.start - 1

/** Joins each word to the one before it, if one space separates them and `belongs` agrees. */
function joinWords(words: readonly Word[], belongs: (left: Word, right: Word) => boolean): Word[] {
  const joined: Word[] = []
  for (const word of words) {
    const left = joined.at(-1)
    if (left && isAdjacent(left, word) && belongs(left, word))
      joined.splice(-1, 1, { ...left, text: `${left.text} ${word.text}`, end: word.end })
    else joined.push(word)
  }
  return joined
}

/** Whether a line separates some of its words by more than one space. */
const isPadded = (words: readonly Word[]): boolean => words.some((word, at) => at > 0 && !isAdjacent(words[at - 1], word))

/** Joins the words of names such as “New York”. */
const joinNames = (words: readonly Word[]): Word[] =>
  isPadded(words) ? joinWords(words, (a, b) => !isValue(a) && !isValue(b)) : [...words]

/** Groups the words of a header into column names. Words that one space separates are one name, unless the rows have a value for each. */
export function groupNames(header: readonly Word[], rows: readonly Word[][], wanted: (name: string) => boolean): Word[] {
  const counted = rows.filter((row) => joinNames(row).length === header.length && row.length === header.length)
  const phrases = joinWords(header, () => true)
  const wantsPhrase = phrases.some(({ text }) => text.includes(' ') && wanted(text))
  if (counted.length * 2 >= rows.length && !wantsPhrase) return [...header]
  if (phrases.length > 1 && rows.every((row) => joinWords(row, () => true).length === phrases.length)) return phrases
  const only = (row: readonly Word[], name: Word, other: Word) => row.filter((word) => overlaps(word, name) && !overlaps(word, other))
  return joinWords(header, (left, right) => {
    if (wanted(`${left.text} ${right.text}`)) return true
    return !rows.some((row) =>
      only(row, left, right).some((a) => only(row, right, left).some((b) => isValue(a) || isValue(b) || a.end < b.start - 1)),
    )
  })
}

/** Puts each word into the column whose name is above it. Returns undefined if a word is below two names, or a value below none. */
function placeByPosition(words: readonly Word[], names: readonly Word[]): string[] | undefined {
  const cells = names.map(() => '')
  const columns = words.map((word) => names.flatMap((name, at) => (overlaps(word, name) ? [at] : [])))
  for (const [at, word] of words.entries()) {
    const [before, after] = [words[at - 1], words[at + 1]]
    const own = columns[at] ?? []
    // Part of a name, of a date and time, or of a number such as 12 500 may stand out from the column’s name.
    if (own.length === 0 && isAdjacent(before, word)) own.push(...(columns[at - 1] ?? []))
    if (own.length === 0 && after && isAdjacent(word, after)) own.push(...(columns[at + 1] ?? []))
    // A remark after the last column, such as “Provisional”, is no cell.
    if (own.length === 0 && !isValue(word) && word.start > (names.at(-1)?.end ?? 0)) continue
    const [column, other] = own
    if (column === undefined || other !== undefined) return undefined
    const left = cells[column] ?? ''
    const isTwoNumbers =
      /^[+-]?[\d.,]+$/.test(left) && /^[+-]?[\d.,]+$/.test(word.text) && !(/^[+-]?\d{1,3}$/.test(left) && /^\d{3}\b/.test(word.text))
    if (left !== '' && (isTwoNumbers || !isAdjacent(before, word))) return undefined
    cells[column] = left === '' ? word.text : `${left} ${word.text}`
  }
  return cells
}

/** Takes the words as the cells, in their order, if there is one for each column. */
function placeByCount(words: readonly Word[], names: readonly Word[]): string[] | undefined {
  const joined = joinNames(words)
  const split = [joined, joinWords(words, () => true)].find(({ length }) => length === names.length)
  return split?.map(({ text }) => text)
}

/**
 * Returns a function that splits a row into cells, or gives undefined if its columns are uncertain. Only a table whose values stand below
 * their names can have blank cells.
 */
export function cellSplitter(names: readonly Word[], sample: readonly Word[][]): (words: readonly Word[]) => string[] | undefined {
  const agrees = (a: string[] | undefined, b: string[] | undefined) => !a || !b || a.join('\n') === b.join('\n')
  const linedUp = sample.filter((words) => {
    const cells = placeByPosition(words, names)
    return cells && agrees(cells, placeByCount(words, names))
  })
  const hasPadding = [names, ...sample].some(isPadded)
  const isAligned = hasPadding && linedUp.length * 2 >= sample.length
  const isEven = sample.every(({ length }) => length === names.length)
  const isNumeric = names.map((_, at) => sample.some((words) => words.length === names.length && words.slice(at, at + 1).some(isValue)))
  const hasRemark = (words: readonly Word[]) => words.slice(-1).some((word) => !isValue(word) && word.start > (names.at(-1)?.end ?? 0))
  return (words) => {
    const byPosition = hasPadding ? placeByPosition(words, names) : undefined
    if (isAligned) return byPosition ?? placeByCount(hasRemark(words) ? words.slice(0, -1) : words, names)
    const byCount = isEven && words.length === names.length ? words.map(({ text }) => text) : placeByCount(words, names)
    // The second word of a name may make up for a missing value, as in “New York 12”.
    const hasStrayWord = words.some((word, at) => isNumeric[at] && [words[at - 1], word].every((each) => each && !isValue(each)))
    return agrees(byCount, byPosition) && !(hasStrayWord && words.length === names.length) ? byCount : undefined
  }
}
