import { readSighting } from '../../../../bricks/kit'
import { explainInvalidEventRetry } from '../../../protocol/attest/check-event-retry'
import { explainInvalidRelease } from '../../../protocol/attest/releases'
import { findRereadingObstacle, isRereading, REREADING_REFUSED } from '../../../protocol/attest/rereading'
import { bundleOfRun, isRetry } from '../../../protocol/attest/retry'
import { retriesEvent } from '../../../protocol/chain-watch/event-retry'
import { explainInvalidLateRun, paysPayday } from '../../../protocol/paydays/late-run'
import { epochOf, explainInvalidTrigger, inputOfRun, SCHEDULED_ONLY, scheduledKey, triggerOf } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import { assertEqual, type Replay, throwDifference } from './replay'
import { checkRequestContract } from './request-contract'

/** Checks that the run’s key and time fit its trigger, or the owner’s request, whose signature has been checked. */
export async function checkTrigger(replay: Replay): Promise<string> {
  const { evidence, bundle, catalogue } = replay
  const { run, deployment, committee } = evidence
  checkReleasedValues(replay)
  const trigger = triggerOf(bundle.content, catalogue, deployment.id, await checkRequestContract(replay))
  if (!trigger) return throwDifference('The bundle has no trigger.')
  const isTimed = !isQueuedTrigger(trigger)
  replay.isQueued = !isTimed || isRetry(run)
  if ('epoch' in committee && !replay.isQueued) assertEqual('committee.epoch', committee.epoch, epochOf(run.dueMs))
  if (run.act && paysPayday(run.act.act)) {
    const mismatch = explainInvalidLateRun(trigger, run.act.act, run)
    if (mismatch) throwDifference(mismatch)
    return `the payday of ${new Date(run.act.act.paydayMs).toISOString()}, paid late at the owner’s request`
  }
  if (run.act && retriesEvent(run.act.act)) {
    const mismatch = explainInvalidEventRetry(trigger, run.act.act, run)
    if (mismatch) throwDifference(mismatch)
    return `the event of run ${run.act.act.run}, retried by the owner and attested by the members`
  }
  if (isRereading(run)) {
    if (findRereadingObstacle(trigger, bundle.content, catalogue)) throwDifference(REREADING_REFUSED)
  } else if (run.act?.act.action === 'retry') {
    const { slot, run: retried, nonce } = run.act.act
    replay.bundle = bundleOfRun(bundle, run)
    return `the call in slot ${slot} of run ${retried}, signed again at the owner’s request, nonce ${nonce}`
  }
  if (isTimed) assertEqual('run.input', run.input, inputOfRun(trigger, run.dueMs, run.act?.act))
  else if (run.act) throwDifference(`run.act is present, but ${trigger.watch ? 'a chain starts' : 'messages start'} these runs.`)
  if (run.act) {
    if (trigger.scheduledOnly)
      return throwDifference(
        `run.act is present, but this workflow ${SCHEDULED_ONLY[trigger.scheduledOnly]}, so only its schedule starts runs.`,
      )
    assertEqual('run.triggerKey', run.triggerKey, `act:${run.act.act.nonce}`)
    return `run manually by the owner, nonce ${run.act.act.nonce}`
  }
  if (isTimed) assertEqual('run.triggerKey', run.triggerKey, scheduledKey(trigger.brick, run.dueMs))
  const reason = explainInvalidTrigger(trigger, { ...run, input: run.input, act: null })
  if (reason) throwDifference(`run.dueMs ${run.dueMs}: ${reason}`)
  if (trigger.watch) {
    const { number, hash } = readSighting(trigger.watch.kind, run.input).block
    return `block ${number} of ${trigger.watch.chain}, ${hash}, as attested by the members`
  }
  return new Date(run.dueMs).toISOString()
}

function checkReleasedValues({ evidence: { run, deployment }, bundle, catalogue }: Replay): void {
  for (const { act } of run.releases ?? []) {
    const reason = explainInvalidRelease(act, deployment.signedAct.act.nonce, bundle.content, catalogue)
    if (reason) throwDifference(reason)
  }
}
