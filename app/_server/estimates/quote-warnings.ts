import { formatEther } from 'viem'
import type { ChainCost, HostLoad, Quote } from '@/app/_schemas'
import { quorumOf } from '@/engine/core'
import { RESERVE_FACTOR } from '@/engine/server'

type Warning = Quote['warnings'][number]

/** Warns about rate limits that would be exceeded, and about gas accounts that are nearly empty or cannot pay for a first run. */
export const resourceWarnings = (
  hosts: readonly HostLoad[],
  costs: readonly ChainCost[],
  calls: readonly { chain: string; deliveryGas: number }[] = [],
): Warning[] => [
  ...hosts.flatMap(({ host, limit, over }) =>
    over && limit
      ? {
          code: 'over_limit',
          message: `${host} would receive more requests than its rate limit of ${limit.perMinute} per minute.`,
          remedy: 'Run less often, use fewer workers, or use another source.',
        }
      : [],
  ),
  ...costs.flatMap(({ chain, name, symbol, relayer, gasPriceWei, weiPerFirstWrite }) => {
    if (!relayer) return []
    const callGas = Math.max(0, ...calls.filter((call) => call.chain === chain).map(({ deliveryGas }) => deliveryGas))
    const reservedWei = RESERVE_FACTOR * (BigInt(weiPerFirstWrite ?? 0) + BigInt(callGas) * BigInt(gasPriceWei ?? 0))
    const amount = Number(formatEther(reservedWei)).toLocaleString('en-US', { maximumSignificantDigits: 3 })
    const isShort = relayer.balanceWei !== null && BigInt(relayer.balanceWei) < reservedWei
    const state = relayer.low
      ? 'is nearly empty'
      : isShort && `has less than the first run must reserve for its gas limits, which is about ${amount} ${symbol}`
    return state ? { code: 'relayer_low', message: `The gas account on ${name} ${state}.`, remedy: relayer.howToFund } : []
  }),
]

/** Warns if the installation allows fewer runs per minute than a webhook trigger’s own limit. */
export function webhookLimitWarnings(
  perMinute: number | undefined,
  limits: { perDeployment: number; perOwner: number } | undefined,
): Warning[] {
  if (perMinute === undefined || !limits) return []
  const tooLow = Object.entries({ PHAT_DEPLOYMENT_RUNS: limits.perDeployment, PHAT_OWNER_RUNS: limits.perOwner }).filter(
    ([, limit]) => limit < perMinute,
  )
  if (tooLow.length === 0) return []
  return [
    {
      code: 'webhook_limit_capped',
      message: `The webhook allows ${perMinute} messages per minute, but this installation accepts only ${Math.min(limits.perDeployment, limits.perOwner)}. Further messages get 429.`,
      remedy: `Ask an admin to raise ${tooLow.map(([variable]) => variable).join(' and ')}, or lower the trigger’s rate limit.`,
    },
  ]
}

/** Warns about a committee of named operators. `isChangeover`: simulated workers run the current version. */
export function operatorWarnings(operators: Quote['operators'], isChangeover: boolean, carriesState = false): Warning[] {
  const named = operators.filter(({ isNamed }) => isNamed)
  const { n, f } = quorumOf(named.length)
  const warnings = named.flatMap(({ name, lacks, isOnline }): Warning[] => {
    if (isOnline && lacks.length === 0) return []
    return [
      {
        code: 'operator_not_ready',
        message: lacks.length > 0 ? `The operator ${name} lacks ${lacks.join(', ')}.` : `The node of the operator ${name} is offline.`,
        remedy: `Ask the operator to fix this, or name another. A committee of ${n} tolerates ${f} faulty ${f === 1 ? 'member' : 'members'}.`,
      },
    ]
  })
  if (f === 0)
    warnings.push({
      code: 'few_operators',
      message: 'A committee of fewer than four operators tolerates no faulty member.',
      remedy: 'Name at least four operators.',
    })
  if (isChangeover)
    warnings.push({
      code: 'changeover_final',
      message: carriesState
        ? 'Changing to operators keeps the workflow’s state, and cannot be undone.'
        : 'Changing to operators empties the workflow’s state, and cannot be undone.',
      remedy: carriesState
        ? 'Deal with the open items first, because operators cannot sign a call of simulated workers again.'
        : 'Check that the workflow is safe with an empty state: earlier actions may be repeated. To keep it, deploy with the term “carriesState”.',
    })
  return warnings
}
