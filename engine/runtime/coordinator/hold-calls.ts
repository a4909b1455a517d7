import { sightingSchema } from '../../../bricks/kit'
import type { Outcome } from '../../protocol/attest/attestation'
import type { UnknownCall } from '../../protocol/health/fence'
import type { NewRunEvent } from '../../protocol/record/events'
import { triggerItem } from '../../protocol/record/lost-work'
import { isEventRun, RUN_KINDS, type RunKind } from '../../protocol/record/run-status'
import type { RuntimeDeps } from '../deps'
import { findCallHolds, matchCalls } from '../fence/check-calls'
import type { CallHold } from '../fence/judge-call'
import { advanceRun } from '../runs/advance'
import { endRun } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { withRestoreWarning } from '../runs/open-items'
import { policyOfRun, ruleOf } from '../runs/policy'
import type { SlotResult } from '../runs/results/slot-results'
import { statesOf } from '../runs/state'
import { completeStateProof, nullIfFault } from './adopt-delivery'

const RESUBMIT_REMEDY = 'This run is not repeated, even if you resume calls. If its work is still missing, have it submitted as new work.'
const RETRY_REMEDY = 'If its work is still missing, resume calls, and retry the event.'

type Hold = CallHold & { repeated: UnknownCall[] }

/**
 * Decides how a run ends because of its holds. Returns undefined if one of its reports may still be made. `isRepeat` says that the run only
 * repeats calls, so that its state counts them as made.
 */
export function judgeHeldRun(kind: RunKind, holds: readonly CallHold[], reportCount: number) {
  const first = holds.find(({ code }) => code === 'calls_held') ?? holds[0]
  if (!first || holds.length < reportCount) return undefined
  const why = { code: first.code, reason: holds.map(({ message }) => message).join(' '), remedy: first.remedy }
  const isRepeat = first.code === 'call_repeats'
  // The next scheduled run or block replaces this one.
  const losesInput = RUN_KINDS[kind].hasOwnInput && kind !== 'block'
  return { why, isRepeat, hasItem: isRepeat || losesInput }
}

/** Returns the unknown calls that a cancelled run accounts for. They then hold no other run, so a stored state must count them as made. */
export function callsAccountedFor(
  holds: readonly Hold[],
  { isRepeat, isSigned, isEnded }: { isRepeat: boolean; isSigned: boolean; isEnded: boolean },
): UnknownCall[] {
  return isRepeat && isSigned && isEnded ? holds.flatMap(({ repeated }) => repeated) : []
}

function itemOfHeldRun(deps: RuntimeDeps, run: PreparedRun['run'], why: { code: string; reason: string }) {
  if (!isEventRun(run)) return triggerItem({ ...why, remedy: RESUBMIT_REMEDY })
  // The fence keeps a retry from repeating a call of the original installation, but not from repeating its messages.
  const remedy = withRestoreWarning(deps, sightingSchema.parse(run.input).block, RETRY_REMEDY)
  return { ...triggerItem({ ...why, remedy }), canRetry: true }
}

/**
 * Cancels a run whose reports are all held, and returns whether it did. That happens before any report is signed, because anyone could deliver
 * it. If the run only repeats calls, members sign its outcome, so that its state counts them as made.
 */
export async function cancelHeldRun(deps: RuntimeDeps, loaded: PreparedRun, outcome: Outcome): Promise<boolean> {
  const { run } = loaded
  const holds = [...(await findCallHolds(deps, loaded, outcome.reports)).values()]
  const end = judgeHeldRun(run.kind, holds, outcome.reports.length)
  if (!end) return false
  const { why, isRepeat, hasItem } = end
  const { states } = isRepeat ? statesOf(outcome, run.prepared) : {}
  const attestations = states ? await completeStateProof(deps, loaded, []).catch(nullIfFault) : []
  const items = hasItem && { openItems: [isRepeat ? triggerItem(why) : itemOfHeldRun(deps, run, why)] }
  const isEnded = await endRun(deps, run, 'cancelled', why, { ...items, ...(states && attestations && { states, attestations }) })
  await matchCalls(deps, loaded, callsAccountedFor(holds, { isRepeat, isSigned: attestations !== null, isEnded }))
  return true
}

/** Fails the held calls among a run’s unsent reports, and returns the others. The run’s feeds and the next run then need not wait for them. */
export async function withoutHeldCalls(deps: RuntimeDeps, loaded: PreparedRun, { reports }: Outcome, unsent: readonly SlotResult[]) {
  const holds = await findCallHolds(deps, loaded, unsent.length > 0 ? reports : [])
  if (holds.size === 0) return unsent
  const { free, events, accounted } = splitHeldCalls(unsent, holds, ruleOf(policyOfRun(deps.catalogue, loaded), reports))
  if (events.length === 0) return unsent
  await advanceRun(deps, { run: loaded.run.id, from: ['settling'], events })
  await matchCalls(deps, loaded, accounted)
  return free
}

/** Splits unsent reports into the free ones and the failures of the held ones. Repeats are accounted for only if the state is already stored. */
export function splitHeldCalls(
  unsent: readonly SlotResult[],
  holds: ReadonlyMap<number, Hold>,
  { stateStoredAt }: Pick<ReturnType<typeof ruleOf>, 'stateStoredAt'>,
) {
  const events = unsent.flatMap(({ report: { slot, chain, receiver } }): NewRunEvent[] => {
    const hold = holds.get(slot)
    if (!hold) return []
    const { code, message, remedy } = hold
    return [{ type: 'settlement.failed', data: { slot, chain, receiver, sent: false, code, message, remedy } }]
  })
  const accounted = stateStoredAt === 'signed' ? unsent.flatMap(({ report }) => holds.get(report.slot)?.repeated ?? []) : []
  return { free: unsent.filter(({ report }) => !holds.has(report.slot)), events, accounted }
}
