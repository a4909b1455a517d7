import type { Hex } from 'viem'
import type { Fault } from '../../../bricks/kit'
import type { StoredRejection } from '../../adapters/prisma/store'
import type { Chain, SettlementRecord } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import type { RuntimeDeps } from '../deps'
import { describeWaitBehind, SHOW_REJECTION_AFTER_MS } from '../relayer/blocking-nonces'
import { advanceRun } from '../runs/advance'
import { clearDelayReason, setDelayReason } from './chain-incidents'

/** A nonce that is still pending after a check. `fault` is an error of that check, such as a fee that cannot be raised. */
export interface CheckedNonce {
  nonce: number
  settlement: SettlementRecord | null
  rejection: StoredRejection | null
  fault?: Fault
}

/** The runs that show a rejection, for each relayer account. */
const blockedRuns = new WeakMap<Chain, Set<Hex>>()

/**
 * Stores on each run why its transaction is not mined: its own rejection, that of an earlier nonce, or an error. `pending` is in nonce
 * order. A run that no rejection affects any more loses that reason.
 */
export async function showDelays(deps: RuntimeDeps, chain: Chain, pending: readonly CheckedNonce[]): Promise<void> {
  const blocked = new Set<Hex>()
  let first: (StoredRejection & { nonce: number }) | undefined
  for (const { nonce, settlement, rejection, fault } of pending) {
    const own = rejection && deps.clock.nowMs() - rejection.sinceMs >= SHOW_REJECTION_AFTER_MS ? rejection : null
    const reason = first && (!own || REACTIONS[own.class].mayFollowFromGap) ? describeWaitBehind(first) : own
    if (own) first ??= { ...own, nonce }
    if (!settlement || blocked.has(settlement.run)) continue
    if (reason) blocked.add(settlement.run)
    const shown = reason ?? fault
    if (shown) await setDelayReason(deps, settlement.run, shown)
  }
  for (const run of blockedRuns.get(chain) ?? []) {
    const change = blocked.has(run) ? {} : clearDelayReason(deps, run)
    if (change.reason !== undefined) await advanceRun(deps, { run, from: ['settling'], ...change })
  }
  blockedRuns.set(chain, blocked)
}
