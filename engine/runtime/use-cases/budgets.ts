import { dayOf, type GasBudget, type Spender } from '../../settle/budget'
import type { SpentRecord } from '../../world'
import { judgeSpender } from '../runs/budget'
import type { CaseWorld } from './world'

/** The budgets of a chain, and what was spent there today. */
export interface BudgetsView {
  budgets: GasBudget[]
  spentWei: bigint
  /** Those that spent most. */
  spenders: SpentRecord[]
}

/** Budgets for gas, as use-cases. */
export interface BudgetCases {
  viewBudgets(chain: string): Promise<BudgetsView>
  saveBudget(budget: GasBudget): Promise<void>
  deleteBudget(budget: Omit<GasBudget, 'weiPerDay'>): Promise<void>
  /** Why runs of a spender would be skipped today; undefined when they would not. */
  whyNoBudget(spender: Spender): ReturnType<typeof judgeSpender>
}

const maxSpenders = 10
const nobody = '0x'

export function budgetCases(world: Pick<CaseWorld, 'store' | 'clock' | 'chains'>): BudgetCases {
  const { store, clock } = world
  return {
    async viewBudgets(chain) {
      const day = dayOf(clock.nowMs())
      const [budgets, { all }, spenders] = await Promise.all([
        store.gasBudgets(),
        store.spentOn(day, { chain, owner: nobody, deployment: nobody }),
        store.spendersOn(day, chain, maxSpenders),
      ])
      return { budgets: budgets.filter((budget) => budget.chain === chain), spentWei: all, spenders }
    },
    saveBudget: (budget) => store.saveGasBudget(budget, clock.nowMs()),
    deleteBudget: (budget) => store.deleteGasBudget(budget),
    whyNoBudget: async (spender) => judgeSpender(world, await store.gasBudgets(), spender),
  }
}
