/** Whether a text has only Latin letters, common punctuation and the euro sign, which every host treats alike. It then needs no table. */
export const isCommonText = (text: string): boolean => !/[\u0180-\u1fff\u2060-\u20ab\u20ad-\uffff]/.test(text)

/** Unpacks a table into an inversion list: the code points at which its ranges start and end, in turn. */
export function edgesOf(table: string): number[] {
  const edges: number[] = []
  for (const gap of table.split(' ')) edges.push((edges.at(-1) ?? 0) + Number.parseInt(gap, 36))
  return edges
}

/** Writes an inversion list as the inside of a character class. Escapes would make a pattern too long for V8 to optimize. */
export function rangesOf(edges: readonly number[]): string {
  return edges.map((edge, at) => (at % 2 === 0 ? String.fromCodePoint(edge) : `-${String.fromCodePoint(edge - 1)}`)).join('')
}
