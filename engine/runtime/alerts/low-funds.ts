import { formatEther } from 'viem'
import type { AlertRecord } from '../../adapters/prisma/store'
import type { Chain, Incident } from '../../interfaces'
import { dayOf } from '../../protocol/settle/budget'
import { describeTopUp, lowBalanceOf } from '../../protocol/settle/funding'
import { symbolOf } from '../../protocol/settle/profiles/coin-symbols'
import { waitAtMost } from '../async/wait-at-most'
import type { HealthDeps } from '../health/assess-deployments'
import { lastMeteringOf } from '../relayer/metering-of'
import { SUBJECT_PREFIX } from './chain-incidents'

/** A node that hangs must not hold back the other alerts. */
const NODE_WAIT_MS = 5_000

type Deps = Pick<HealthDeps, 'store' | 'clock' | 'chains'>

/** Finds the deployments that write to a public EVM chain whose relayer is low on funds. `alerts` are the stored ones. */
export async function findLowFunds(deps: Deps, alerts: readonly AlertRecord[]): Promise<Incident[]> {
  const chains = [...deps.chains.values()].filter(({ settings }) => !settings.local)
  return (await Promise.all(chains.map((chain) => scanChain(deps, chain, alerts)))).flat()
}

async function scanChain({ store, clock }: Deps, chain: Chain, alerts: readonly AlertRecord[]): Promise<Incident[]> {
  const { id, name, local } = chain.settings
  const address = (await store.accounts()).find((account) => account.chain === id && !account.isFormer)?.address
  if (!address) return []
  const writers = (await store.deploymentActivity()).filter(({ targetChains }) => targetChains.includes(id))
  if (writers.length === 0) return []
  const subject = `${SUBJECT_PREFIX}funds ${id}`
  const open = alerts.filter((alert) => alert.subject === subject && (alert.state === 'new' || alert.state === 'told'))
  const minTipWei = await store.learnedTip(id)
  const reading = Promise.all([chain.balanceWei(address), chain.gasPriceWei(minTipWei)])
  const funds = await waitAtMost(clock, NODE_WAIT_MS, reading).catch(() => undefined)
  // An outage is reported elsewhere, and does not end this alert.
  if (!funds) return open
  const [balanceWei, gasPriceWei] = funds
  const [dailyWei, deliveryGas] = await Promise.all([store.dailySpending(dayOf(clock.nowMs()), id), store.recentDeliveryGas(id, address)])
  const load = { metering: lastMeteringOf(chain), gasPriceWei, dailyWei, deliveryGas }
  // Hysteresis keeps a changing gas price from ending the alert and raising it again.
  if (balanceWei >= (open.length > 0 ? 2n : 1n) * lowBalanceOf(load)) return []
  const symbol = symbolOf(id, local)
  const balance = Number(formatEther(balanceWei)).toLocaleString('en-US', { maximumSignificantDigits: 3 })
  return writers.map(({ id: deploymentId }) => ({
    ...{ deploymentId, subject, code: 'relayer_low', mend: null, sinceMs: open[0]?.sinceMs ?? clock.nowMs() },
    text: `The relayer has only ${balance} ${symbol} left on ${name}. Writes stop when it cannot pay for gas.`,
    remedy: describeTopUp(load, { address, name, symbol }),
    overText: `The relayer has enough funds on ${name} again.`,
  }))
}
