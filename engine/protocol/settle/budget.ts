import { formatEther, formatUnits, type Hex } from 'viem'

const dayMs = 86_400_000

/** What a budget applies to: each owner, each deployment, or the installation’s total on a chain. */
export const BUDGET_KINDS = ['owner', 'deployment', 'all'] as const
export type BudgetKind = (typeof BUDGET_KINDS)[number]

/** The most that may be spent on gas on a chain in a day. */
export interface GasBudget {
  chain: string
  kind: BudgetKind
  /** The owner or deployment that this budget is for. Empty for the default, which applies to those without their own. */
  subject: string
  weiPerDay: bigint
}

/** One day’s spending, for each kind of budget. */
export type Spent = Readonly<Record<BudgetKind, bigint>>

/** The owner and deployment that gas is charged to. */
export interface Spender {
  chain: string
  owner: Hex
  deployment: Hex
}

/** The day (UTC) of a time, counted from 1970. */
export const dayOf = (atMs: number): number => Math.floor(atMs / dayMs)

/** Returns the budgets that apply to a spender: for each kind its own budget, or else the default. */
export function budgetsOf(budgets: readonly GasBudget[], { chain, owner, deployment }: Spender): GasBudget[] {
  const subjects = { owner, deployment, all: '' }
  return BUDGET_KINDS.flatMap((kind) => {
    const ofKind = budgets.filter((budget) => budget.chain === chain && budget.kind === kind)
    return ofKind.find(({ subject }) => subject === subjects[kind]) ?? ofKind.find(({ subject }) => subject === '') ?? []
  })
}

/** Returns a budget that is exhausted, or will be after `plannedWei`. A budget of zero takes precedence. */
export function spentBudget(budgets: readonly GasBudget[], spent: Spent, plannedWei = 0n): GasBudget | undefined {
  return budgets.find(({ weiPerDay }) => weiPerDay === 0n) ?? budgets.find(({ kind, weiPerDay }) => spent[kind] + plannedWei >= weiPerDay)
}

const describeBudgetOwner = (kind: BudgetKind, subject: string): string =>
  kind === 'all' ? 'all deployments together' : `${subject ? 'this' : 'each'} ${kind}`

/** Describes the budget that blocks a run’s write, its amount, and when runs resume. */
export function describeSpentBudget(
  { kind, subject, weiPerDay }: GasBudget,
  chainName: string,
  token?: { symbol: string; decimals: number },
): { code: string; reason: string; remedy: string } {
  if (weiPerDay === 0n)
    return {
      code: 'budget_none',
      reason: `An admin allows ${describeBudgetOwner(kind, subject)} no gas on ${chainName}.`,
      remedy: 'Ask an admin for a budget, or write to another chain.',
    }
  const amount = token ? `${formatUnits(weiPerDay, token.decimals)} ${token.symbol}` : `${formatEther(weiPerDay)} of its coin`
  return {
    code: 'budget_spent',
    reason: `Today’s gas budget on ${chainName} is used up: an admin allows ${describeBudgetOwner(kind, subject)} ${amount} a day. Runs resume at 00:00 UTC.`,
    remedy: 'Runs resume automatically. An admin can raise the budget.',
  }
}
