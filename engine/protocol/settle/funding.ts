/** Rounds up to the next number with two significant digits, so that the amount is easy to read and type. */
export function roundUp(wei: bigint): bigint {
  const step = 10n ** BigInt(Math.max(String(wei).length - 2, 0))
  return (wei / step + 1n) * step
}
