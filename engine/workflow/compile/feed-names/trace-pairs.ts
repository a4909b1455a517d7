import { parseType, withoutOption } from '../../../../bricks/kit'
import type { Product } from '../../../../bricks/kit/definition/data'
import type { PortRef } from '../../graph/graph'
import { passedInputs, type WiredBrick } from '../passed-inputs'
import { assetOf, isCurrency } from './symbols'

/** What is known about a number. A side is empty if it is unknown. */
export interface ValuePair {
  base: string
  quote: string
  /** Set if a calculation gives no pair at all, with its factors in words. */
  calculation?: string
}

export const UNKNOWN: ValuePair = { base: '', quote: '' }

/** Returns a function that finds the pair of the number at an output, by dimensional analysis where its type does not state it. */
export function tracePairs(brickAt: (node: string) => WiredBrick | undefined, typeAt: (port: PortRef) => string | undefined) {
  const cache = new Map<string, ValuePair>()

  function declaredAt(port: PortRef): ValuePair {
    const type = withoutOption(parseType(typeAt(port) ?? 'decimal'))
    if (type?.kind === 'price') return { base: assetOf(type.base ?? ''), quote: assetOf(type.quote ?? '') }
    const unit = (type?.kind === 'decimal' && type.unit) || ''
    return isCurrency(unit) || /^[a-zA-Z]{1,2}(?:ETH|BTC|SOL)$/.test(unit) ? { base: '', quote: assetOf(unit) } : UNKNOWN
  }

  function derive(port: PortRef): ValuePair {
    const declared = declaredAt(port)
    const item = brickAt(port.node)
    if (!item?.config) return declared
    const products = item.brick.data?.products?.(item.config)
    const inputs = passedInputs(item, port.port)
    const all = products?.map((product) => multiply(product, (name) => pairAt(item.from[name]), declared)) ?? inputs.map(pairAt)
    const common = (side: 'base' | 'quote') => (all.every((pair) => pair[side] === all[0]?.[side]) && all[0]?.[side]) || ''
    // A brick that only sets another unit is the owner’s statement that the two are the same.
    const isRelabelled =
      declared.quote && declared.quote !== common('quote') && inputs.some((input) => declaredAt(input).quote !== declared.quote)
    const derived = { base: common('base'), quote: common('quote') || declared.quote }
    return all.find(({ calculation }) => calculation) ?? (declared.base || isRelabelled ? declared : derived)
  }

  function pairAt(port: PortRef | undefined): ValuePair {
    if (!port) return UNKNOWN
    const key = `${port.node}.${port.port}`
    // The placeholder ends a cycle of wires.
    if (!cache.has(key)) cache.set(key, UNKNOWN).set(key, derive(port))
    return cache.get(key) ?? UNKNOWN
  }
  return pairAt
}

function multiply({ factors, isScaled }: Product, pairOf: (port: string) => ValuePair, declared: ValuePair): ValuePair {
  const exponents = new Map<string, number>()
  const add = (asset: string, exponent: number) => exponents.set(asset, (exponents.get(asset) ?? 0) + exponent)
  let calculation = '1'
  for (const [port, exponent] of factors) {
    const { base, quote } = pairOf(port)
    if (!quote) return factors.length === 1 && pairOf(port).calculation ? pairOf(port) : UNKNOWN
    add(quote, exponent)
    // Unknown assets must not cancel each other.
    add(base || `?${port}`, -exponent)
    calculation += ` ${exponent > 0 ? '×' : '÷'} ${base ? `${base}/` : ''}${quote}`
  }
  const left = [...exponents].filter(([, exponent]) => exponent !== 0)
  const known = left.filter(([asset]) => !asset.startsWith('?'))
  const unknownCount = left.length - known.length
  // An unknown asset may cancel a known one, so beside it only a squared currency shows a mistake.
  const degree = known.reduce((sum, [, exponent]) => sum + Math.abs(exponent), 0)
  if (degree > 2 && unknownCount < 2 && (unknownCount === 0 || degree > known.length))
    return { ...UNKNOWN, calculation: calculation.replace(/^1 × /, '') }
  if (left.length !== 2) return UNKNOWN
  const [base = '', quote = ''] = [-1, 1].map((side) => known.find(([, exponent]) => exponent === side)?.[0])
  return isScaled ? { base: '', quote: (factors.length === 1 && declared.quote) || quote } : { base, quote }
}
