/** Reduces a header to its words in lower case, without units: “<CLOSE>”, “priceClose” and “Close (USD)” all have the word “close”. */
const wordsOf = (header: string): string =>
  header
    .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    .replace(/\(.*\)|\[.*\]/g, '')
    .replace(/[^\p{L}]+/gu, ' ')
    .replace(/ (?:in )?(?:usdt?|eur) ?$/, '')
    .trim()

const headerMatcher = (pattern: RegExp) => (header: string) => header.length <= 100 && pattern.test(wordsOf(header))

export const isTimeName = headerMatcher(
  /\b(?:date|(?:date|open|close)?time|timestamp|ts|unix|epoch|datum|zeit|fecha|hora|heure)\b|^(?:t|day|data)$/,
)

export const isClockName = headerMatcher(/^(?:time|hour|(?:uhr)?zeit|hora|heure)$/)

export const isSeriesName = headerMatcher(/^(?:symbol|ticker|pair|product id|asset|coin|instrument)$/)

export const isEndTimeName = headerMatcher(/close|\bend\b/)

export const isStartTimeName = headerMatcher(/open|\bstart\b/)

export const isAdjustedCloseName = headerMatcher(/^adj(?:usted)? close$/)

export const isCloseName = headerMatcher(
  /^(?:(?:price )?close|clos(?:e|ing) (?:price|last)|schluss(?:kurs)?|clôture|cierre|chiusura|fechamento)$/,
)

export const isValueName = headerMatcher(
  /^(?:price|last|last price|value|rate|answer|kurs|preis|wert|zuletzt|prix|dernier|precio|preço|[uú]ltimo)$/,
)

export const isOpenName = headerMatcher(/^(?:(?:price )?open|open price|eröffn|eröffnung|ouv|ouverture|apertura|abertura)$/)
