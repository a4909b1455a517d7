/** Where an argument of a call from a Safe gets its value. An empty `field` is the item itself. */
export type ArgumentSource = { from: 'fixed'; text: string } | { from: 'input'; port: string } | { from: 'item'; field: string }

/**
 * Parses the setting of an argument. One that is left out is taken by its name: from the item if there is a list, and else from an input.
 *
 * @example
 * readSource('{{item.address}}', 'to', true) // => { from: 'item', field: 'address' }
 * readSource('{{total}}', 'amount', true) // => { from: 'input', port: 'total' }
 * readSource('2.5', 'amount', true) // => { from: 'fixed', text: '2.5' }
 */
export function readSource(text: string | undefined, name: string, hasList: boolean): ArgumentSource {
  if (text === undefined) return hasList ? { from: 'item', field: name } : { from: 'input', port: name }
  const reference = /^\s*\{\{([^{}]*)\}\}\s*$/.exec(text)?.[1]?.trim()
  if (reference === undefined) return { from: 'fixed', text }
  return /^item(?:\.|$)/.test(reference) ? { from: 'item', field: readItemField(reference) } : { from: 'input', port: reference }
}

/** Parses the name of an item’s field, which may start with `item.`. `item` alone is the item itself, for a list of plain values. */
export const readItemField = (text: string): string => text.trim().replace(/^item(?:\.|$)/, '')
