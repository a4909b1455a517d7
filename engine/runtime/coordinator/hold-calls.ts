import { sightingSchema } from '../../../bricks/kit'
import type { Outcome } from '../../protocol/attest/attestation'
import type { NewRunEvent } from '../../protocol/record/events'
import { triggerItem } from '../../protocol/record/lost-work'
import { isEventRun, RUN_KINDS } from '../../protocol/record/run-status'
import type { RuntimeDeps } from '../deps'
import { findCallHolds, matchCalls } from '../fence/check-calls'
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
  const first = holds.find(({ code }) => code === 'calls_held') ?? holds[0]
  if (!first || holds.length < outcome.reports.length) return false
  const isRepeat = first.code === 'call_repeats'
  const { states } = isRepeat ? statesOf(outcome, run.prepared) : {}
  const attestations = states ? await completeStateProof(deps, loaded, []).catch(nullIfFault) : []
  const why = { code: first.code, reason: holds.map(({ message }) => message).join(' '), remedy: first.remedy }
  // The next scheduled run or block replaces this one.
  const items = (isRepeat || (RUN_KINDS[run.kind].hasOwnInput && run.kind !== 'block')) && {
    openItems: [isRepeat ? triggerItem(why) : itemOfHeldRun(deps, run, why)],
  }
  const isEnded = await endRun(deps, run, 'cancelled', why, { ...items, ...(states && attestations && { states, attestations }) })
  if (isEnded && isRepeat && attestations)
    await matchCalls(
      deps,
      loaded,
      holds.flatMap(({ repeated }) => repeated),
    )
  return true
}

/** Fails the held calls among a run’s unsent reports, and returns the others. The run’s feeds and the next run then need not wait for them. */
export async function withoutHeldCalls(deps: RuntimeDeps, loaded: PreparedRun, { reports }: Outcome, unsent: readonly SlotResult[]) {
  const holds = await findCallHolds(deps, loaded, unsent.length > 0 ? reports : [])
  const events = unsent.flatMap(({ report: { slot, chain, receiver } }): NewRunEvent[] => {
    const hold = holds.get(slot)
    if (!hold) return []
    const { code, message, remedy } = hold
    return [{ type: 'settlement.failed', data: { slot, chain, receiver, sent: false, code, message, remedy } }]
  })
  if (events.length === 0) return unsent
  await advanceRun(deps, { run: loaded.run.id, from: ['settling'], events })
  if (ruleOf(policyOfRun(deps.catalogue, loaded), reports).stateStoredAt === 'signed')
    await matchCalls(
      deps,
      loaded,
      unsent.flatMap(({ report }) => holds.get(report.slot)?.repeated ?? []),
    )
  return unsent.filter(({ report }) => !holds.has(report.slot))
}
