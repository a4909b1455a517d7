import { membersOf, type ScaleType, typeAt } from './excerpt-schema'

/** Types whose comparison needs more pairs than this count as different. */
export const MAX_PAIRS = 20_000

/**
 * Whether a value means the same under two types of different excerpts. The encoding may differ: the order of a struct’s fields, the index
 * of a variant, and whether an integer is compact. A variant that only one enum has is ignored, since values name their variant.
 */
export function isSameType(left: readonly ScaleType[], leftId: number, right: readonly ScaleType[], rightId: number): boolean {
  // A Map visits the entries that are added while it is iterated, each once, which ends the comparison of recursive types.
  const pairs = new Map<string, [number, number]>([[`${leftId},${rightId}`, [leftId, rightId]]])
  for (const [a, b] of pairs.values()) {
    const children = pairChildren(typeAt(left, a), typeAt(right, b))
    if (!children || pairs.size > MAX_PAIRS) return false
    for (const pair of children) pairs.set(pair.join(), pair)
  }
  return true
}

/** Returns the pairs of inner types that must also be the same, or undefined if the outer types differ. */
function pairChildren(a: ScaleType, b: ScaleType): [number, number][] | undefined {
  if ('bits' in a && 'bits' in b) return a.bits === b.bits && a.fixed === b.fixed && (a.is === 'int') === (b.is === 'int') ? [] : undefined
  if (a.is !== b.is || ('size' in a ? a.size : undefined) !== ('size' in b ? b.size : undefined)) return undefined
  if ('of' in a && 'of' in b) return [[a.of, b.of]]
  const pairs: [number, number][] = []
  if (a.is === 'enum' && b.is === 'enum') {
    const others = new Map(b.variants.map(([name, , data]) => [name, data]))
    for (const [name, , data] of a.variants) {
      const other = others.get(name)
      if (other === undefined) continue
      if (data !== null && other !== null) pairs.push([data, other])
      else if (data !== other) return undefined
    }
    return pairs
  }
  const [members, others] = [membersOf(a) ?? [], new Map(membersOf(b))]
  for (const [name, id] of members) {
    const other = others.get(name)
    if (other === undefined) return undefined
    pairs.push([id, other])
  }
  return members.length === others.size ? pairs : undefined
}
