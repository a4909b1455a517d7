import { formatEther, type Hex } from 'viem'
import type { ChainCost, DeploymentWarning } from '@/app/_schemas'
import { installation } from '../installation'

/** Warns if a gas budget would cause the deployment’s runs to be skipped today: at once, or after the first write that `cost` prices. */
export async function budgetWarnings(
  spender: { chain: string; owner: Hex; deployment: Hex },
  cost?: ChainCost,
): Promise<DeploymentWarning[]> {
  const why = await installation().whyNoBudget(spender)
  if (why) return [{ code: why.code, message: why.reason, remedy: why.remedy }]
  const firstWei = BigInt(cost?.weiPerFirstWrite ?? 0)
  if (!cost || !(await installation().whyNoBudget(spender, firstWei))) return []
  const amount = Number(formatEther(firstWei)).toLocaleString('en-US', { maximumSignificantDigits: 3 })
  return [
    {
      code: 'budget_spent',
      message: `The first write on ${cost.name} costs about ${amount} ${cost.symbol}, including any contracts that it creates. That uses up today’s gas budget, so further runs wait until 00:00 UTC.`,
      remedy: 'Ask an admin to raise the budget for today.',
    },
  ]
}
