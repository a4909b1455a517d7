import type { SpentRecord } from '../../adapters/prisma/store'
import { dayOf, type GasBudget, type Spender } from '../../protocol/settle/budget'
import { checkSpenderBudget } from '../runs/budget'
import type { CaseDeps } from './deps'

/** The gas budgets of a chain and today’s spending on it. */
export interface BudgetsView {
  budgets: GasBudget[]
  spentWei: bigint
  /** The biggest spenders today. */
  spenders: SpentRecord[]
}

/** The use cases for gas budgets. */
export interface BudgetCases {
  viewBudgets(chain: string): Promise<BudgetsView>
  saveBudget(budget: GasBudget): Promise<void>
  deleteBudget(budget: Omit<GasBudget, 'weiPerDay'>): Promise<void>
  /** Returns the reason why a spender’s runs would be skipped today, or undefined if they would not be, after spending `plannedWei`. */
  whyNoBudget(spender: Spender, plannedWei?: bigint): ReturnType<typeof checkSpenderBudget>
}

const MAX_SPENDERS = 10
const NO_ADDRESS = '0x'

export function budgetCases(deps: Pick<CaseDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>): BudgetCases {
  const { store, clock } = deps
  return {
    async viewBudgets(chain) {
      const day = dayOf(clock.nowMs())
      const [budgets, { all }, spenders] = await Promise.all([
        store.gasBudgets(),
        store.spentOn(day, { chain, owner: NO_ADDRESS, deployment: NO_ADDRESS }),
        store.spendersOn(day, chain, MAX_SPENDERS),
      ])
      return { budgets: budgets.filter((budget) => budget.chain === chain), spentWei: all, spenders }
    },
    saveBudget: (budget) => store.saveGasBudget(budget, clock.nowMs()),
    deleteBudget: (budget) => store.deleteGasBudget(budget),
    whyNoBudget: async (spender, plannedWei) => checkSpenderBudget(deps, await store.gasBudgets(), spender, plannedWei),
  }
}
