import type { SpentRecord } from '../../adapters/prisma/store'
import { dayOf, type GasBudget, type Spender } from '../../protocol/settle/budget'
import { largestOf, proposeBudget } from '../../protocol/settle/funding'
import { waitAtMost } from '../async/wait-at-most'
import { type RelayerFunds, readFunds } from '../relayer/funds/read-funds'
import { checkSpenderBudget } from '../runs/budget'
import type { CaseDeps } from './deps'

/** The gas budgets of a chain and today’s spending on it. */
export interface BudgetsView {
  budgets: GasBudget[]
  spentWei: bigint
  /** The biggest spenders today. */
  spenders: SpentRecord[]
  /** A daily budget for all deployments, if no budget of a public chain applies to all, and its fees are known. */
  proposedWei: bigint | undefined
}

/** The use cases for gas budgets. */
export interface BudgetCases {
  viewBudgets(chain: string): Promise<BudgetsView>
  /** Returns how long a relayer’s balance lasts, also with the paused deployment `including`. Null if it cannot be read in time. */
  viewFunds(chain: string, options?: { including?: string | undefined; waitMs?: number }): Promise<RelayerFunds | null>
  saveBudget(budget: GasBudget): Promise<void>
  deleteBudget(budget: Omit<GasBudget, 'weiPerDay'>): Promise<void>
  /** Returns the reason why a spender’s runs would be skipped today, or undefined if they would not be, after spending `plannedWei`. */
  whyNoBudget(spender: Spender, plannedWei?: bigint): ReturnType<typeof checkSpenderBudget>
}

const MAX_SPENDERS = 10
const NODE_WAIT_MS = 3_000
const NO_ADDRESS = '0x'

/** Whether a public chain has no budget for all deployments. A budget of one owner or deployment leaves the others without a limit. */
export const needsSharedBudget = (budgets: readonly GasBudget[], chain: string, isLocal = false): boolean =>
  !isLocal && !budgets.some((budget) => budget.chain === chain && budget.subject === '')

/** Proposes a daily budget. Today’s spending includes the chain’s setup, which would otherwise use the budget up before the first run. */
export function proposeSharedBudget(funds: RelayerFunds | null, spentWei: bigint): bigint | undefined {
  if (!funds?.updateFee) return undefined
  return proposeBudget(funds.updateFee, largestOf([funds.perDay, funds.peak, spentWei]))
}

export function budgetCases(deps: Pick<CaseDeps, 'store' | 'clock' | 'catalogue' | 'chains' | 'substrateChains'>): BudgetCases {
  const { store, clock } = deps
  const findChain = (id: string) => deps.chains.get(id) ?? deps.substrateChains.get(id)

  const viewFunds: BudgetCases['viewFunds'] = async (id, { including, waitMs = NODE_WAIT_MS } = {}) => {
    const chain = findChain(id)
    // A chain’s page and its budgets can be viewed while it is down. The health check reports why the funds cannot be read.
    return (chain && (await waitAtMost(clock, waitMs, readFunds(deps, chain, including)).catch(() => null))) ?? null
  }

  return {
    viewFunds,
    async viewBudgets(chain) {
      const day = dayOf(clock.nowMs())
      const [budgets, { all }, spenders] = await Promise.all([
        store.gasBudgets(),
        store.spentOn(day, { chain, owner: NO_ADDRESS, deployment: NO_ADDRESS }),
        store.spendersOn(day, chain, MAX_SPENDERS),
      ])
      const own = budgets.filter((budget) => budget.chain === chain)
      const funds = needsSharedBudget(budgets, chain, findChain(chain)?.settings.local) ? await viewFunds(chain) : null
      return { budgets: own, spentWei: all, spenders, proposedWei: proposeSharedBudget(funds, all) }
    },
    saveBudget: (budget) => store.saveGasBudget(budget, clock.nowMs()),
    deleteBudget: (budget) => store.deleteGasBudget(budget),
    whyNoBudget: async (spender, plannedWei) => checkSpenderBudget(deps, await store.gasBudgets(), spender, plannedWei),
  }
}
