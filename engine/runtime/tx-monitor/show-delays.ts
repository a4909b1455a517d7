import type { Hex } from 'viem'
import type { Fault } from '../../../bricks/kit'
import type { StoredRejection } from '../../adapters/prisma/store'
import type { Chain, SettlementRecord } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'
import type { RuntimeDeps } from '../deps'
import { describeOverdue, describeWaitBehind, MAX_UNMINED_MS, SHOW_REJECTION_AFTER_MS } from '../relayer/blocking-nonces'
import { advanceRun } from '../runs/advance'
import { clearDelayReason, setDelayReason } from './chain-incidents'
import { rebroadcastIntervalMs } from './retry-pending'

/** A nonce that is still pending after a check. `fault` is an error of that check, such as a fee that cannot be raised. */
export interface CheckedNonce {
  nonce: number
  createdMs: number
  settlement: SettlementRecord | null
  rejection: StoredRejection | null
  fault?: Fault
}

/** What earlier checks of a relayer account have left. */
interface Shown {
  /** The runs that are shown as blocked, with the expiry of their reports. */
  blocked: Map<Hex, number>
  /** The recent error of each pending nonce. It is remembered until the next retry is due, because most checks retry nothing. */
  faults: Map<number, { fault: Fault; atMs: number }>
}

const lastShown = new WeakMap<Chain, Shown>()

/**
 * Stores on each run why its transaction is not mined: it or an earlier one is rejected or overdue, or an error occurred. `pending` is in nonce
 * order. A run that is not blocked any more loses that reason.
 */
export async function showDelays(deps: RuntimeDeps, chain: Chain, pending: readonly CheckedNonce[]): Promise<void> {
  const last = lastShown.get(chain)
  const { blocked, faults }: Shown = { blocked: new Map(), faults: new Map() }
  const nowMs = deps.clock.nowMs()
  let first: Parameters<typeof describeWaitBehind>[0] | undefined
  for (const { nonce, createdMs, settlement, rejection, fault } of pending) {
    const recent = fault ? { fault, atMs: nowMs } : last?.faults.get(nonce)
    if (recent && nowMs - recent.atMs <= 2 * rebroadcastIntervalMs(chain)) faults.set(nonce, recent)
    const rejected = rejection && nowMs - rejection.sinceMs >= SHOW_REJECTION_AFTER_MS ? rejection : null
    const own = rejected ?? (nowMs - createdMs >= MAX_UNMINED_MS ? describeOverdue(chain.settings.name, faults.get(nonce)?.fault) : null)
    const reason = first && (!rejected || REACTIONS[rejected.class].mayFollowFromGap) ? describeWaitBehind(first) : own
    if (own) first ??= { ...own, nonce }
    if (!settlement || blocked.has(settlement.run)) continue
    if (reason) blocked.set(settlement.run, settlement.validUntilMs)
    const shown = reason ?? fault
    // Once a report has expired, the wait for its cancellation must not replace the cause.
    const keepsCause = nowMs >= settlement.validUntilMs && !rejected && !fault && last?.blocked.has(settlement.run)
    if (shown && !keepsCause) await setDelayReason(deps, settlement.run, shown)
  }
  for (const [run, validUntilMs] of last?.blocked ?? []) {
    // A run whose report has expired ends with this reason as its cause.
    const change = blocked.has(run) || nowMs >= validUntilMs ? {} : clearDelayReason(deps, run)
    if (change.reason !== undefined) await advanceRun(deps, { run, from: ['settling'], ...change })
  }
  lastShown.set(chain, { blocked, faults })
}
