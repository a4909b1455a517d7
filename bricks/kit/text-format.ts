const HTML =
  /^(?:<\?xml[^>]{0,200}>\s*)?(?:<!--.{0,500}?-->\s*)?<(?:!doctype html|html|head|body|h1|title|div|p|pre|script|meta|center|span|tr|td|br)[\s>/]/is

/**
 * Recognises a text's format from its beginning, so that a message can name the brick that reads it. The result is a hint: the text is not
 * validated.
 *
 * @example
 * sniffFormat('name,price\nGold,3961.5') // => 'csv'
 */
export function sniffFormat(text: string): 'html' | 'xml' | 'json' | 'csv' | undefined {
  const start = text.slice(0, 4000).trimStart()
  if (start.startsWith('<')) return HTML.test(start) ? 'html' : 'xml'
  if (/^(?:\{\s*["}]|\[\s*[[{"\d\]-])/.test(start)) return 'json'
  return sniffDelimiter(start) === undefined ? undefined : 'csv'
}

/** Returns the delimiter that occurs equally often, outside quotes, in at least two and more than half of a text's first lines. */
export function sniffDelimiter(text: string): string | undefined {
  const lines = text
    .slice(0, 4000)
    .replace(/"[^"]*"/g, '')
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '')
    .slice(0, 30)
  return ['\t', ';', ','].find((delimiter) => {
    const counts = lines.map((line) => line.split(delimiter).length)
    // A header has the delimiter outside a number. Lines such as "Gold: 3,961.50" have none.
    const isHeader = (line: string) => line.replace(/\d,(?=\d)/g, '').includes(delimiter)
    return lines.some(
      (line, at) =>
        isHeader(line) && counts.slice(at).filter((count) => count === counts[at]).length >= Math.max(2, (lines.length + 1) / 2),
    )
  })
}

/** Returns a sentence that names the brick for a CSV or XML text, or undefined for any other text. */
export function suggestReader(text: string): string | undefined {
  const format = sniffFormat(text)
  if (format === 'csv') return 'The text is CSV: the CSV brick reads it by column name.'
  return format === 'xml' ? 'The text is XML: the XML brick reads it by path.' : undefined
}
