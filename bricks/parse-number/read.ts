import { canonicalDecimal, Fault } from '../kit'
import type { ParseNumberConfig } from './config'

/** The characters that each thousands separator matches, including typographic spaces. */
const SEPARATORS: Readonly<Record<ParseNumberConfig['thousands'], string>> = {
  none: '',
  comma: ',',
  point: '.',
  space: ' \u00a0\u2009\u202f',
  apostrophe: "'’",
  underscore: '_',
}

const POWERS: ReadonlyMap<string, number> = new Map([
  ['k', 3],
  ['K', 3],
  ['M', 6],
  ['B', 9],
  ['T', 12],
])

/** Parses a text strictly by these settings, and returns a canonical decimal. @throws {Fault} `not_a_number`, `overflow`. */
export function readNumber(text: string, config: ParseNumberConfig): string {
  const trimmed = text.trim().replaceAll('−', '-')
  return config.format === 'hex' ? readHex(text, trimmed) : readDecimalText(text, trimmed, config)
}

/**
 * Rejects a number such as 0,125 when the comma is the thousands separator, because a leading group never starts with 0. @throws {Fault}
 * `not_a_number`.
 */
export function refuseZeroGroup(text: string, { format, thousands }: ParseNumberConfig): void {
  if (format === 'decimal' && (thousands === 'comma' || thousands === 'point') && /^\D*0([.,])/.exec(text)?.[1] === SEPARATORS[thousands])
    throw notANumber(text, `a ${thousands} after a leading 0 starts a fraction, but it is set to separate thousands`)
}

function readHex(text: string, trimmed: string): string {
  const found = /^([+-]?)(?:0[xX])?([0-9a-fA-F]{1,1000})$/.exec(trimmed)
  if (!found) throw notANumber(text, 'hex has the digits 0–9 and a–f only')
  return canonicalDecimal(`${found[1]}${BigInt(`0x${found[2]}`)}`)
}

function readDecimalText(text: string, trimmed: string, config: ParseNumberConfig): string {
  const refuse = (why: string): never => {
    throw notANumber(text, why)
  }
  const { rest, negative } = stripSigns(trimmed, config, refuse)
  const { body, power } = stripSuffix(rest, config, refuse)
  const [, mantissa = '', exponent] = /^(.*?)(?:[eE]([+-]?\d{1,5}))?$/s.exec(body) ?? []
  if (exponent !== undefined && power > 0) refuse('it has both an exponent and a suffix')
  const { whole, fraction } = splitDigits(mantissa, config, refuse)
  return canonicalDecimal(`${negative ? '-' : ''}${whole}.${fraction}e${Number(exponent ?? 0) + power}`)
}

type Refuse = (why: string) => never

/** Strips one sign (or brackets) and one currency symbol, in any order, from before or after the number. */
function stripSigns(trimmed: string, { brackets, signs }: ParseNumberConfig, refuse: Refuse): { rest: string; negative: boolean } {
  const bracketed = brackets ? /^\((.*)\)$/s.exec(trimmed) : null
  let rest = (bracketed?.[1] ?? trimmed).trim()
  let sign: string | undefined
  let currency: string | undefined
  const symbolsByLength = [...signs].sort((a, b) => b.length - a.length)
  for (let didStrip = true; didStrip; ) {
    didStrip = false
    if (sign === undefined && /^[+-]/.test(rest)) {
      sign = rest.charAt(0)
      rest = rest.slice(1).trimStart()
      didStrip = true
    }
    const found = currency === undefined ? symbolsByLength.find((each) => rest.startsWith(each)) : undefined
    if (found !== undefined) {
      currency = found
      rest = rest.slice(found.length).trimStart()
      didStrip = true
    }
  }
  const trailingCurrency = currency === undefined ? symbolsByLength.find((each) => rest.endsWith(each)) : undefined
  if (trailingCurrency !== undefined) rest = rest.slice(0, -trailingCurrency.length).trimEnd()
  if (bracketed && sign !== undefined) refuse('it has both brackets and a sign')
  return { rest, negative: sign === '-' || bracketed !== null }
}

/** Strips a percent sign or a suffix, and returns the power of ten that it stands for. */
function stripSuffix(rest: string, { percent, suffixes }: ParseNumberConfig, refuse: Refuse): { body: string; power: number } {
  if (percent !== 'refuse') {
    if (!rest.endsWith('%')) refuse('it has no percent sign, so it may be a fraction already')
    return { body: rest.slice(0, -1).trimEnd(), power: percent === 'fraction' ? -2 : 0 }
  }
  if (rest.endsWith('%')) refuse('it has a percent sign; say in the settings what that means')
  const power = POWERS.get(rest.slice(-1))
  if (power === undefined) return { body: rest, power: 0 }
  if (suffixes === 'refuse') refuse(`it ends in “${rest.slice(-1)}”; allow suffixes if that means a power of ten`)
  return { body: rest.slice(0, -1).trimEnd(), power }
}

function splitDigits(
  mantissa: string,
  { decimalMark, thousands, grouping }: ParseNumberConfig,
  refuse: Refuse,
): { whole: string; fraction: string } {
  const mark = SEPARATORS[decimalMark]
  const separators = SEPARATORS[thousands]
  const invalidChar = [...mantissa].find((char) => !/\d/.test(char) && char !== mark && !separators.includes(char))
  if (invalidChar !== undefined) refuse(`“${invalidChar}” is no digit`)
  const [whole = '', fraction = '', ...more] = mantissa.split(mark)
  if (more.length > 0) refuse(`it has several decimal marks “${mark}”`)
  const grouped = new RegExp(
    grouping === 'three' ? `^\\d{1,3}(?:[${separators}]\\d{3})+$` : `^\\d{1,2}(?:[${separators}]\\d{2})*[${separators}]\\d{3}$`,
  )
  const plain = /^\d*$/.test(whole)
  if (!plain && !grouped.test(whole))
    refuse(`“${whole}” is not in groups of ${grouping === 'three' ? 'three digits' : 'two digits and a last one of three'}`)
  if (!/^\d*$/.test(fraction)) refuse('the fraction has a thousands separator')
  if (whole + fraction === '') refuse('it has no digits')
  return { whole: plain ? whole : whole.replace(/\D/g, ''), fraction }
}

const notANumber = (text: string, why: string): Fault =>
  new Fault('not_a_number', `“${text.trim().slice(0, 60)}” cannot be read as a number: ${why}.`, {
    remedy: 'Set the source’s number format in Parse number, or extract the number with Regex extract first.',
  })
