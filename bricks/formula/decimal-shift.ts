import { compileFormula } from '../kit/formula'
import { createLanguage } from '../kit/formula/decimal-type'

/** Matches rounding around a whole formula, which only makes the result an integer and does not change its scale. */
const ROUNDED = /^\s*(?:round|floor|ceil)\s*\((.*?)(?:,\s*0\s*)?\)\s*$/s
const FACTOR_LAST = /^(?<rest>.*)\*(?<factor>.*)$/s
const FACTOR_FIRST = /^(?<factor>[^*]*)\*(?<rest>.*)$/s

/**
 * Detects scaling by a power of ten, as in `value * 1e8` or `round(pow(10, 8) * price)`. Returns the exponent, and the formula without the
 * factor.
 */
export function shiftOf(expression: string): { places: number; without: { path: string; value: string } } | undefined {
  const product = expression.replace(ROUNDED, '$1')
  for (const split of [FACTOR_LAST, FACTOR_FIRST]) {
    const { factor = '', rest = '' } = split.exec(product)?.groups ?? {}
    const places = placesOf(factor, product)
    if (places !== undefined) return { places, without: { path: 'expression', value: rest.trim() } }
  }
  return undefined
}

/** Returns the exponent of a factor that is a power of ten. Returns undefined for other factors, or if the formula is not a product. */
function placesOf(factor: string, product: string): number | undefined {
  try {
    const value = compileFormula(factor, {}).evaluate({})
    const isPower = typeof value === 'string' && /^10+$/.test(value) && createLanguage().parse(product).ast.op === '*'
    return isPower ? value.length - 1 : undefined
  } catch {
    // A factor that refers to an input is not a constant.
    return undefined
  }
}
