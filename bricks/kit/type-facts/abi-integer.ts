import { Fault } from '../fault'

/** The unit of a timestamp on a chain. */
export type TimeUnit = 's' | 'ms'

/** Converts Unix ms to the integer that a contract receives. The default unit is whole seconds, as in block timestamps. */
export const timeToInteger = (ms: number, unit: TimeUnit = 's'): bigint => BigInt(unit === 's' ? Math.floor(ms / 1000) : ms)

/**
 * Returns `value` after checking that it fits an ABI integer type such as `uint64`. `where` names it in the error.
 * @throws {Fault} `overflow`.
 */
export function fitInteger(value: bigint, type: string, where: string): bigint {
  const [, unsigned, width] = /^(u?)int(\d*)$/.exec(type) ?? []
  const bits = BigInt(width || 256)
  const [min, limit] = unsigned === 'u' ? [0n, 1n << bits] : [-(1n << (bits - 1n)), 1n << (bits - 1n)]
  if (value >= min && value < limit) return value
  throw new Fault('overflow', `${value} does not fit in ${type} of ${where}.`, {
    remedy: value < 0n && unsigned === 'u' ? 'Use a signed type, or keep the value above zero.' : 'Use fewer decimals or a larger type.',
  })
}
