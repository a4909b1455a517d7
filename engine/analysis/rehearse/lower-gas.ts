import { formatCount } from '../../../bricks/kit/settings'
import { groupBy } from '../../protocol/agree/group-by'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { leastAnchorGas } from '../../protocol/settle/glamsterdam/warning'
import { countRuns } from './describe'
import type { RecordedRun } from './recorded-run'
import type { Execution } from './reproduce'

/** A write whose gas limit the new version lowers. */
export interface LowerLimit {
  node: string
  chain: string
  limit: number
  /** An estimate of the gas that the receiver used when the same call was delivered. Undefined if no receipt shows it. */
  used: number | undefined
}

/** Lists the writes of a run that get less gas in the new version than in the running one. */
export function lowerLimitsOf(run: RecordedRun, { tail: old }: Execution, { tail: next }: Execution): LowerLimit[] {
  return (next?.reports ?? []).flatMap(({ node, chain, receiver, payload, report: { deliveryGas: limit } }) => {
    if (old?.reports.some((one) => one.chain === chain && one.receiver === receiver && one.report.deliveryGas <= limit)) return []
    const delivery = run.deliveries.find((one) => one.chain === chain && one.receiver === receiver && one.payload === payload)
    const used = delivery && Math.max(0, delivery.gasUsed - leastAnchorGas(quorumOfTerms(run.terms).q))
    // A receipt above the limit that the call had measures something else, such as a chain’s charge for unused gas.
    return { node, chain, limit, used: delivery && used !== undefined && used <= delivery.deliveryGas ? used : undefined }
  })
}

/** Compares the lower limits of runs, which come newest first, with the gas that their deliveries used. */
export function describeLowerLimits(runs: readonly LowerLimit[][]): string {
  const measured = runs.flat().flatMap(({ used, ...write }) => (used === undefined ? [] : { ...write, used }))
  // The oldest delivery on a chain may also have created the forwarder, which the limit does not have to cover.
  const comparable = [...groupBy(measured, ({ chain }) => chain).values()].flatMap((writes) => writes.slice(0, -1))
  const [tightest] = comparable.sort((a, b) => b.used / b.limit - a.used / a.limit)
  const lowered = `${countRuns(runs.length)} would have written with less gas`
  if (!tightest) return `${lowered}. Too few deliveries were recorded to show whether it is enough.`
  const { node, used, limit } = tightest
  const figures = `${node} used about ${formatCount(used)} gas, and its new limit is ${formatCount(limit)}`
  return used > limit
    ? `${lowered}, which is probably too little. In a recorded delivery, ${figures}. Raise the limit.`
    : `${lowered}. In the recorded delivery with the least to spare, ${figures}. A call can need more gas than it uses.`
}
