import type { RunSummary } from '@/app/_schemas'
import { formatNumber } from '@/app/_ui/format-number'

/**
 * Says what a run left of its allowances, or that they have refilled by `nowMs`.
 * @example describeAllowances([{ left: '600', limit: '1000', unit: 'USDC' }], 0) // 'Allowance left: 600 of 1,000 USDC'
 */
export function describeAllowances(allowances: RunSummary['allowances'], nowMs: number): string | undefined {
  const parts = allowances?.map(({ left, limit, unit, refillsAtMs }) => {
    const isRefilled = refillsAtMs !== undefined && nowMs >= refillsAtMs
    const whole = `${formatNumber(limit)} ${unit}`
    return isRefilled ? `Allowance refilled to ${whole}` : `Allowance left: ${formatNumber(left)} of ${whole}`
  })
  return parts?.join(' · ')
}
