/** The word of a list that a misspelled one is likely to stand for; undefined where none is near. Of equally near ones, the first. */
export function nearest(word: string, known: readonly string[]): string | undefined {
  const wanted = plain(word)
  if (wanted === '') return undefined
  const ranked = known
    .map((candidate) => ({ candidate, off: apart(wanted, plain(candidate)) }))
    .filter(({ candidate, off }) => off <= allowance(Math.min(wanted.length, plain(candidate).length)))
    .sort((a, b) => a.off - b.off)
  return (ranked[0] ?? known.map((candidate) => ({ candidate })).find(({ candidate }) => isLonger(wanted, plain(candidate))))?.candidate
}

/** “ The nearest is …” for the end of a sentence about a name that does not exist; empty where none is near. */
export function sayNearest(word: string, known: readonly string[]): string {
  const near = nearest(word, known)
  return near === undefined ? '' : ` The nearest is “${near}”.`
}

/** How people write one word: `time_zone`, `Time zone`, `timeZone`. */
const plain = (word: string): string => word.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Slips that a word of this length may have and still be itself. */
const allowance = (length: number): number => (length < 3 ? 0 : length < 6 ? 1 : 2)

/** `timeout` for `timeoutMs`: one of the two is the beginning of the other. */
const isLonger = (word: string, candidate: string): boolean => {
  const [short = '', long = ''] = [word, candidate].sort((a, b) => a.length - b.length)
  return short.length >= 4 && long.startsWith(short)
}

/** Letters left out, put in, changed or swapped with the next between two words (optimal string alignment). */
function apart(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 2) return Number.POSITIVE_INFINITY
  let before: number[] = []
  let row = Array.from({ length: b.length + 1 }, (_, at) => at)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const changed = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? (before[j - 2] ?? 0) + 1 : Number.POSITIVE_INFINITY
      next.push(Math.min(changed, swapped, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1))
    }
    before = row
    row = next
  }
  return row[b.length] ?? 0
}
