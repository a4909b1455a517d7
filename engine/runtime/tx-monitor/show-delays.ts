import type { Hex } from 'viem'
import type { Fault } from '../../../bricks/kit'
import type { StoredRejection } from '../../adapters/prisma/store'
import type { Chain, SettlementRecord } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import type { RuntimeDeps } from '../deps'
import { describeOverdue, describeWaitBehind, MAX_UNMINED_MS, SHOW_REJECTION_AFTER_MS } from '../relayer/blocking-nonces'
import { advanceRun } from '../runs/advance'
import { clearDelayReason, setDelayReason } from './chain-incidents'

/** A nonce that is still pending after a check. `fault` is an error of that check, such as a fee that cannot be raised. */
export interface CheckedNonce {
  nonce: number
  createdMs: number
  settlement: SettlementRecord | null
  rejection: StoredRejection | null
  fault?: Fault
}

/** For each relayer account: the runs that are shown as blocked, and the last error of each pending nonce. Most checks retry nothing. */
const lastShown = new WeakMap<Chain, { blocked: Set<Hex>; faults: Map<number, Fault | undefined> }>()

/**
 * Stores on each run why its transaction is not mined: it or an earlier one is rejected or overdue, or an error occurred. `pending` is in nonce
 * order. A run that is not blocked any more loses that reason.
 */
export async function showDelays(deps: RuntimeDeps, chain: Chain, pending: readonly CheckedNonce[]): Promise<void> {
  const last = lastShown.get(chain)
  const blocked = new Set<Hex>()
  const faults = new Map(pending.map(({ nonce, fault }) => [nonce, fault ?? last?.faults.get(nonce)]))
  const nowMs = deps.clock.nowMs()
  let first: Parameters<typeof describeWaitBehind>[0] | undefined
  for (const { nonce, createdMs, settlement, rejection, fault } of pending) {
    const rejected = rejection && nowMs - rejection.sinceMs >= SHOW_REJECTION_AFTER_MS ? rejection : null
    const own = rejected ?? (nowMs - createdMs >= MAX_UNMINED_MS ? describeOverdue(chain.settings.name, faults.get(nonce)) : null)
    const reason = first && (!rejected || REACTIONS[rejected.class].mayFollowFromGap) ? describeWaitBehind(first) : own
    if (own) first ??= { ...own, nonce }
    if (!settlement || blocked.has(settlement.run)) continue
    if (reason) blocked.add(settlement.run)
    const shown = reason ?? fault
    if (shown) await setDelayReason(deps, settlement.run, shown)
  }
  for (const run of last?.blocked ?? []) {
    const change = blocked.has(run) ? {} : clearDelayReason(deps, run)
    if (change.reason !== undefined) await advanceRun(deps, { run, from: ['settling'], ...change })
  }
  lastShown.set(chain, { blocked, faults })
}
