import type { SpentRecord } from '../../adapters/prisma/store'
import { dayOf, type GasBudget, type Spender } from '../../protocol/settle/budget'
import { proposeBudget, usualUpdateOf } from '../../protocol/settle/funding'
import { costWei } from '../../protocol/settle/write-cost'
import { waitAtMost } from '../async/wait-at-most'
import { updateFeeOf } from '../health/substrate-funds'
import { lastMeteringOf } from '../relayer/metering-of'
import { surchargesOf } from '../relayer/surcharges-of'
import { checkSpenderBudget } from '../runs/budget'
import type { CaseDeps } from './deps'

/** The gas budgets of a chain and today’s spending on it. */
export interface BudgetsView {
  budgets: GasBudget[]
  spentWei: bigint
  /** The biggest spenders today. */
  spenders: SpentRecord[]
  /** A daily budget for all deployments, if a public chain has no budget and its fees are known. */
  proposedWei: bigint | undefined
}

/** The use cases for gas budgets. */
export interface BudgetCases {
  viewBudgets(chain: string): Promise<BudgetsView>
  /** Returns what deployments have spent on a chain today or yesterday, whichever is more. */
  dailySpending(chain: string): Promise<bigint>
  /** Returns the most gas that one of a relayer’s recent reports has given its receiver. */
  recentDeliveryGas(chain: string, relayer: string): Promise<number>
  saveBudget(budget: GasBudget): Promise<void>
  deleteBudget(budget: Omit<GasBudget, 'weiPerDay'>): Promise<void>
  /** Returns the reason why a spender’s runs would be skipped today, or undefined if they would not be, after spending `plannedWei`. */
  whyNoBudget(spender: Spender, plannedWei?: bigint): ReturnType<typeof checkSpenderBudget>
}

const MAX_SPENDERS = 10
const NODE_WAIT_MS = 2_000
const NO_ADDRESS = '0x'

export function budgetCases(deps: Pick<CaseDeps, 'store' | 'clock' | 'chains' | 'substrateChains'>): BudgetCases {
  const { store, clock } = deps
  const dailySpending = (chain: string) => store.dailySpending(dayOf(clock.nowMs()), chain)

  async function readPublicUpdateFee(id: string): Promise<bigint | undefined> {
    const chain = deps.chains.get(id) ?? deps.substrateChains.get(id)
    if (!chain || chain.settings.local) return undefined
    if (!('gasPriceWei' in chain)) return updateFeeOf(chain)
    const [gasPriceWei, surcharges] = await Promise.all([chain.gasPriceWei(), surchargesOf(chain)])
    return surcharges ? costWei(usualUpdateOf(lastMeteringOf(chain)), gasPriceWei, surcharges) : undefined
  }

  return {
    dailySpending,
    recentDeliveryGas: (chain, relayer) => store.recentDeliveryGas(chain, relayer),
    async viewBudgets(chain) {
      const day = dayOf(clock.nowMs())
      const [budgets, { all }, spenders] = await Promise.all([
        store.gasBudgets(),
        store.spentOn(day, { chain, owner: NO_ADDRESS, deployment: NO_ADDRESS }),
        store.spendersOn(day, chain, MAX_SPENDERS),
      ])
      const own = budgets.filter((budget) => budget.chain === chain)
      // Budgets can be viewed and set while the chain is down.
      const fee = own.length === 0 && (await waitAtMost(clock, NODE_WAIT_MS, readPublicUpdateFee(chain)).catch(() => undefined))
      return { budgets: own, spentWei: all, spenders, proposedWei: fee ? proposeBudget(fee, await dailySpending(chain)) : undefined }
    },
    saveBudget: (budget) => store.saveGasBudget(budget, clock.nowMs()),
    deleteBudget: (budget) => store.deleteGasBudget(budget),
    whyNoBudget: async (spender, plannedWei) => checkSpenderBudget(deps, await store.gasBudgets(), spender, plannedWei),
  }
}
