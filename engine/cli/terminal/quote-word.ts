/** Quotes a word for a shell, because users copy printed options, which may contain text from a job or a source. */
export const quoteWord = (word: string): string => (/^[\w=.:/,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)
