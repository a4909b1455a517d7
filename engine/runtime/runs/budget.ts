import { budgetsOf, dayOf, type GasBudget, type Spender, sayBudget, spentBudget } from '../../settle/budget'
import { createLruCachePerWorld } from '../async/lru-cache'
import type { RuntimeWorld } from '../world'
import type { Why } from './finish'
import type { LoadedVersion } from './load'

type BudgetWorld = Pick<RuntimeWorld, 'store' | 'clock' | 'chains'>

const known = createLruCachePerWorld<Promise<GasBudget[]>>(1)

/** Has budgets read again: some have changed, or may have. */
export const forgetBudgets = ({ store }: Pick<RuntimeWorld, 'store'>): void => known(store).clear()

/** Why a run may not write: a budget for gas on one of its chains has no room. What is spent is looked up only where there is a budget. */
export async function whyOverspent(world: BudgetWorld, { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>) {
  const budgets = await known(world.store).once('', () => world.store.gasBudgets())
  if (budgets.length === 0) return undefined
  const chains = new Set(Object.values(terms.targets).flatMap((targets) => targets.map(({ chain }) => chain)))
  for (const chain of chains) {
    const why = await judgeSpender(world, budgets, { chain, owner: deployment.owner, deployment: deployment.id })
    if (why) return why
  }
  return undefined
}

/** Why a spender may not have gas on a chain now; undefined when it may. */
export async function judgeSpender(
  { store, clock, chains }: BudgetWorld,
  budgets: readonly GasBudget[],
  spender: Spender,
): Promise<(Why & { code: string; remedy: string }) | undefined> {
  const held = budgetsOf(budgets, spender)
  if (held.length === 0) return undefined
  const budget = spentBudget(held, await store.spentOn(dayOf(clock.nowMs()), spender))
  return budget && sayBudget(budget, chains.get(spender.chain)?.settings.name ?? spender.chain)
}
