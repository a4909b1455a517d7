import { Fault } from '..'
import type { NamedAbiParameter } from './signature'
import { arrayItemOf, isHashed } from './values'

const MAX_ITEMS = 1000

/**
 * Generates a sample value of an ABI type. `chosen` can override the value at a path such as `order.amount`.
 * @throws {Fault} `bad_signature`.
 */
export function sampleAbiValue(
  named: NamedAbiParameter,
  chosen: (path: string, named: NamedAbiParameter) => unknown = () => undefined,
): unknown {
  function make(one: NamedAbiParameter, path: string, copies: number): unknown {
    const given = chosen(path, one)
    if (given !== undefined) return given
    if (isHashed(one)) return `0x${'11'.repeat(32)}`
    const { type, components = [] } = one
    const item = arrayItemOf(one)
    if (item) {
      const length = Number(/\[(\d+)\]$/.exec(type)?.[1] ?? 1)
      if (length * copies > MAX_ITEMS)
        throw new Fault('bad_signature', `“${named.name}” is a list of more than ${MAX_ITEMS} items.`, { remedy: 'Check its type.' })
      return Array.from({ length }, () => make(item, path, length * copies))
    }
    if (type === 'tuple') return Object.fromEntries(components.map((part) => [part.name, make(part, `${path}.${part.name}`, copies)]))
    if (type === 'bool') return true
    if (type === 'string') return 'sample'
    if (type.includes('int')) return 1n
    return `0x${'11'.repeat(type === 'address' ? 20 : Number(type.slice('bytes'.length) || 4))}`
  }
  return make(named, named.name, 1)
}
