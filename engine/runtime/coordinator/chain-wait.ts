import type { DeliveryPolicy } from '../../protocol/delivery/policy'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { settleGas } from '../../protocol/settle/gas'
import type { RuntimeDeps } from '../deps'
import { findBlockingNonces } from '../relayer/blocking-nonces'
import { getGasPrice } from '../relayer/gas-price'
import type { LoadedRun } from '../runs/load'
import type { Wait } from './postpone'

/** Transactions that are not mined expire with their reports, so no more are signed while this many wait, or while one has waited long. */
const MAX_UNMINED = 32
const MIN_UNMINED_MS = 60_000
const UNMINED_BLOCKS = 10
const UNMINED_RETRY_MS = 1_000

/**
 * Returns what a queued run must wait for on its target chains. It needs every chain that gets a write which may happen only once. Feeds
 * need only one of theirs, because a failing chain must not delay the others, and a later value replaces a lost one.
 */
export async function findChainWait(deps: RuntimeDeps, loaded: LoadedRun, { writes }: DeliveryPolicy): Promise<Wait | undefined> {
  const needed = writes.filter(({ isAtMostOnce }) => isAtMostOnce)
  const chains = new Set((needed.length > 0 ? needed : writes).map(({ chain }) => chain))
  const checks = [...chains].map((chain) => findOutage(deps, loaded, chain))
  const firstOutage = Promise.all(checks).then((waits) => waits.find(Boolean))
  // The first chain that works decides, so one that hangs is not awaited.
  return needed.length > 0 ? firstOutage : Promise.race([firstOutage, ...checks.map(async (check) => (await check) && firstOutage)])
}

async function findOutage(deps: RuntimeDeps, { deployment, terms }: LoadedRun, id: string): Promise<Wait | undefined> {
  const { store, clock } = deps
  const [stalls, unmined] = await Promise.all([store.chainStalls(), store.unminedSettlements(deployment.id, [id])])
  const stall = stalls.find(({ chain }) => chain === id)
  if (stall) return { awaited: `${stall.name} makes blocks again` }
  const substrate = deps.substrateChains.get(id)
  if (substrate && !(await substrate.head().catch(() => null))) return { awaited: `${substrate.settings.name} responds` }
  const chain = deps.chains.get(id)
  if (!chain) return undefined
  const { name, blockTimeMs } = chain.settings
  const unminedMs = unmined.sinceMs === null ? 0 : clock.nowMs() - unmined.sinceMs
  if (unmined.count >= MAX_UNMINED || unminedMs > Math.max(MIN_UNMINED_MS, UNMINED_BLOCKS * blockTimeMs)) {
    const blocking = (await findBlockingNonces(store, clock.nowMs())).filter((nonce) => nonce.chain === id)
    return { awaited: 'earlier transactions are mined', details: blocking.map(({ message }) => message), retryMs: UNMINED_RETRY_MS }
  }
  const price = await getGasPrice(chain, clock).catch(() => null)
  if (!price) return { awaited: `${name} responds` }
  const isFunded = price.balanceWei >= BigInt(settleGas(quorumOfTerms(terms).n)) * price.maxFeePerGasWei
  return isFunded ? undefined : { awaited: `the relayer ${chain.relayer} has funds on ${name}` }
}
