const LOWER_CAMEL_CASE = /^[a-z]+(?:[A-Z][a-z]+)*$/

/**
 * Returns what a port is called wherever a user reads of it. That is the title that its brick declares. A port without one, such as an output
 * of a built-in brick, has its id in words. An id that is no plain word, such as the field `rainfall_mm`, stays as it is.
 *
 * @example
 * portLabel('right', view.inputs.right) // 'Compared with'
 * portLabel('blockNumber') // 'Block number'
 */
export function portLabel(id: string, declared?: { title: string }): string {
  if (declared?.title) return declared.title
  if (!LOWER_CAMEL_CASE.test(id)) return id
  const words = id.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  return ACRONYMS.has(words) ? words.toUpperCase() : words.charAt(0).toUpperCase() + words.slice(1)
}

const ACRONYMS = new Set(['id', 'json', 'url'])
