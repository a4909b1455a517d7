// Word processors and chat apps turn quotes into curly ones, sometimes facing the wrong way. So any quote of a family may open or close a
// string.
const DOUBLE = '“”„‟'
const SINGLE = '‘’‚‛'

/** Returns the characters that can close a string opened by `quote`, or undefined if `quote` is not a quotation mark. */
export function closersOf(quote: string | undefined): string | undefined {
  if (quote === undefined || quote === '') return undefined
  if (quote === '"' || quote === "'") return quote
  return [DOUBLE, SINGLE].find((family) => family.includes(quote))
}

/** Returns the straight form of a curly or straight quote, or undefined for any other character. */
export const straightQuote = (char: string): string | undefined =>
  char === '"' || DOUBLE.includes(char) ? '"' : char === "'" || SINGLE.includes(char) ? "'" : undefined
