/** Quotes the first few texts of a list for a message. */
export const quoteList = (texts: readonly string[]): string =>
  [...texts.slice(0, 12).map((text) => `“${text.slice(0, 60)}”`), ...(texts.length > 12 ? ['…'] : [])].join(', ')
