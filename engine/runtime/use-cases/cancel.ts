import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { CANCELLABLE } from '../../protocol/record/cancellable'
import { loadOwnedRun } from './own-run'
import { reportUnapproved, type VaultDeps } from './proposals/report-unapproved'

const reason = 'Its owner cancelled it.'

/**
 * Cancels a run that has not started settling. An engine that is executing it stops at its next write, which finds the run ended.
 * @throws {Fault} `run_unknown`, `act_foreign`, `run_ended`, `run_on_its_way`.
 */
export async function cancelRun(deps: VaultDeps, owner: Hex, id: Hex): Promise<void> {
  const { store, clock } = deps
  const { deploymentId, prepared, note } = await loadOwnedRun(deps, owner, id)
  const atMs = clock.nowMs()
  const why = [reason, prepared?.note ?? note].filter(Boolean).join(' ')
  const done = await store.advance({
    run: id,
    from: CANCELLABLE,
    to: 'cancelled',
    reason: why,
    endedMs: atMs,
    atMs,
    events: [{ type: 'run.ended', data: { end: 'cancelled', reason: why } }],
  })
  if (done) return reportUnapproved(deps, await store.deployment(deploymentId), 'runs')
  const { status } = await loadOwnedRun(deps, owner, id)
  if (status === 'settling')
    throw new Fault('run_on_its_way', 'The committee has already signed, so this run can no longer be cancelled.', {
      remedy: 'Wait for the run to end. To stop the next ones, pause the deployment.',
    })
  throw new Fault('run_ended', `The run has already ended: ${status.replace('_', ' ')}.`, { remedy: 'Reload the page to see the result.' })
}
