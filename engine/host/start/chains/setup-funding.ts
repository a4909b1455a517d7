import type { AccountToFund } from '../../../adapters/evm'
import { readBalances } from '../../../adapters/evm/accounts-to-fund'
import type { DeployConnection } from '../../../adapters/evm/deploy'
import { roundUp } from '../../../protocol/settle/funding'
import type { ChainSetup } from './chain-setup'
import { fundedBudget } from './setup-budget'
import type { SetupProgress } from './setup-progress'

/** While waiting for funds, the required amounts are re-estimated once in this many polls. The other polls only read balances. */
const REESTIMATE_EVERY_POLLS = 20

type Accounts = ChainSetup['accounts']

const isShort = ({ neededWei, balanceWei }: Accounts[number]) => BigInt(balanceWei) < BigInt(neededWei)

/** Runs one poll of a setup’s funding step, after `polls` earlier ones. Returns true once the accounts are funded and the budget is set. */
export async function checkFunding(
  connection: DeployConnection,
  progress: SetupProgress,
  polls: number,
  estimate: () => Promise<AccountToFund[]>,
): Promise<boolean> {
  const { step, accounts: previous, problem, budget } = progress.now()
  if (step !== 'fund') return true
  const hasEstimate = previous.length > 0 && polls % REESTIMATE_EVERY_POLLS !== 0 && problem === null
  const read = hasEstimate ? await withBalances(connection, previous) : undefined
  // Funds that have just arrived may cover the minimum, which only an estimate has.
  const isPartlyFunded = read?.some(isShort) && read.some(({ balanceWei }, index) => balanceWei !== previous[index]?.balanceWei)
  // A setup that has a budget has already run out of funds once, so it needs the full amounts.
  const accounts = read && !isPartlyFunded ? read : withEstimates(await estimate(), previous, !budget)
  await progress.save({ accounts })
  if (accounts.some(isShort)) return false
  await progress.save({ step: 'deploy', budget: fundedBudget(progress.now()) })
  return true
}

async function withBalances(connection: DeployConnection, previous: Accounts): Promise<Accounts> {
  const balances = await readBalances(connection, previous)
  return previous.map((account, index) => ({ ...account, balanceWei: String(balances[index] ?? 0n) }))
}

/** Returns the amounts to ask for. With `acceptsMinimum`, nothing more is asked for once every account has its minimum. */
export function withEstimates(estimates: readonly AccountToFund[], previous: Accounts, acceptsMinimum: boolean): Accounts {
  const canStart = acceptsMinimum && estimates.every(({ balanceWei, neededWei, minimumWei = neededWei }) => balanceWei >= minimumWei)
  return estimates.map(({ role, address, neededWei, balanceWei }) => {
    const previousWei = BigInt(previous.find((account) => account.role === role)?.neededWei ?? 0)
    // Keep the amount already shown while it covers 80 % to 300 % of the new estimate, since someone may be about to send it.
    const isCloseEnough = 4n * neededWei <= 5n * previousWei && previousWei <= 3n * neededWei
    const amountWei = balanceWei >= neededWei ? neededWei : canStart ? balanceWei : isCloseEnough ? previousWei : roundUp(neededWei)
    return { role, address, neededWei: String(amountWei), balanceWei: String(balanceWei) }
  })
}
