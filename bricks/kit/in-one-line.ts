/** Control characters, the line and paragraph separators, and the characters that change the direction of text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to find
const UNSAFE_IN_A_LINE = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/**
 * Escapes the characters with which a source’s text, such as an id, could add a line to a message or reorder its words. Applying it twice
 * changes nothing more, so it also suits a finished sentence that quotes such a text.
 *
 * @example
 * inOneLine('7\nPaid 9 ETH') // => '7\\nPaid 9 ETH'
 */
export const inOneLine = (text: string): string =>
  text.replace(UNSAFE_IN_A_LINE, (char) => SHORT_ESCAPES[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
