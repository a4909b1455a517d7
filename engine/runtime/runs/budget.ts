import { budgetsOf, dayOf, describeSpentBudget, type GasBudget, type Spender, spentBudget } from '../../protocol/settle/budget'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { EndReason } from './finish'
import type { LoadedVersion } from './load'

type BudgetDeps = Pick<RuntimeDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>

const budgetCache = createLruCachePerDeps<Promise<GasBudget[]>>(1)

/** Invalidates the cached gas budgets. Call it when they have changed or may have. */
export const invalidateBudgets = ({ store }: Pick<RuntimeDeps, 'store'>): void => budgetCache(store).clear()

/**
 * Returns the reason to skip a run if a gas budget on one of its target chains is exhausted. Spending is only queried if a budget applies.
 */
export async function findBudgetSkipReason(deps: BudgetDeps, { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>) {
  const budgets = await budgetCache(deps.store).once('', () => deps.store.gasBudgets())
  if (budgets.length === 0) return undefined
  const chains = new Set(Object.values(terms.targets).flatMap((targets) => targets.map(({ chain }) => chain)))
  for (const chain of chains) {
    const why = await checkSpenderBudget(deps, budgets, { chain, owner: deployment.owner, deployment: deployment.id })
    if (why) return why
  }
  return undefined
}

/** Returns the reason why a spender may not use gas on a chain today, or undefined if all of its budgets have funds left. */
export async function checkSpenderBudget(
  { store, clock, chains, substrateChains }: BudgetDeps,
  budgets: readonly GasBudget[],
  spender: Spender,
  plannedWei = 0n,
): Promise<(EndReason & { code: string; remedy: string }) | undefined> {
  const applicable = budgetsOf(budgets, spender)
  if (applicable.length === 0) return undefined
  const budget = spentBudget(applicable, await store.spentOn(dayOf(clock.nowMs()), spender), plannedWei)
  const substrate = substrateChains.get(spender.chain)?.settings
  return budget && describeSpentBudget(budget, (substrate ?? chains.get(spender.chain)?.settings)?.name ?? spender.chain, substrate?.token)
}
