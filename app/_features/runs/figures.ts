import { formatSignedPercent, formatUnits } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { amountOf, isPrice, refuseValue, toFixedPoint, type Value } from '@/bricks/kit'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'

/** Port → value, as events carry them. */
export type Ports = Readonly<Record<string, unknown>>

const isValue = (value: unknown): value is Value => refuseValue({ kind: 'json' }, value) === undefined

/** Returns the first numeric value of the ports, or undefined if there is none. */
export const firstAmount = (ports: Ports | undefined): string | undefined => firstNumber(ports)?.value

/** Returns the name of the port whose number is shown, if it is one of several, such as a field of a record. */
export function amountFieldName(ports: Ports | undefined, format?: PortFormat): string | undefined {
  const name = firstNumber(ports, format)?.name
  return Object.keys(ports ?? {}).length > 1 && name !== 'value' ? name : undefined
}

/** Returns the pair of the first port’s value if that is a price, and otherwise undefined. */
export function priceUnit(ports: Ports | undefined): string | undefined {
  const price = Object.values(ports ?? {}).find(isPrice)
  return price && `${price.base}/${price.quote}`
}

/** How an agree brick’s values are written. `accounts` lists its ports that carry Substrate accounts, and their SS58 prefix. */
export interface PortFormat {
  /** The ports that carry text, which is shown as it is even if it consists of digits. */
  textPorts?: readonly string[]
  accounts?: { ports: readonly string[]; prefix: number | undefined }
}

/** Returns the first number of the ports with its port’s name, or undefined if there is none. */
export function firstNumber(ports: Ports | undefined, { textPorts = [] }: PortFormat = {}): { name: string; value: string } | undefined {
  for (const [name, port] of Object.entries(ports ?? {})) {
    const value = isValue(port) && !textPorts.includes(name) ? amountOf(port) : undefined
    if (value !== undefined) return { name, value }
  }
  return undefined
}

/** Ports as one line of text: the number when there is one, else the first value, as an SS58 address or as JSON. */
export function formatPorts(ports: Ports | undefined, format: PortFormat): string | undefined {
  const number = firstNumber(ports, format)
  if (number) return formatNumber(number.value, { name: number.name })
  const [[port, first] = ['', undefined]] = Object.entries(ports ?? {})
  if (first === undefined) return undefined
  if (typeof first !== 'string') return JSON.stringify(first)
  const { accounts } = format
  return accounts?.ports.includes(port) && /^0x[0-9a-f]{64}$/.test(first) ? encodeSs58(first, accounts.prefix) : first
}

/** A percentage with its sign and exactly `digits` after the point, rounded half to even: `+14.2000 %`. */
export function formatFixedPercent(percent: string, digits = 4): string {
  return formatSignedPercent(formatUnits(toFixedPoint(percent, digits), digits).replaceAll(',', '').replace('\u2212', '-'))
}

/** The cost of a transaction in wei. */
export const costWei = (gasUsed: number, gasPriceWei: string): bigint => BigInt(gasUsed) * BigInt(gasPriceWei)

/** Formats a duration in seconds, with two decimals below 100 s: `0.65 s`. */
export function formatRunSeconds(ms: number): string {
  const seconds = Math.max(ms, 0) / 1000
  return `${seconds >= 100 ? Math.round(seconds) : seconds.toFixed(seconds >= 10 ? 1 : 2)}\u00a0s`
}
