import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { SignedAct } from '../../protocol/deploy/act'
import { actMessage } from '../../protocol/deploy/message'
import { actKey, inputOfRun } from '../../protocol/schedule/due'
import { stoppedByAdmin } from '../runs/admin-stop'
import { requireTrigger } from '../runs/bundle-start'
import { newRun } from '../runs/new-run'
import { type ActDeps, actReplayedFault, checkName, type DeploymentAct, notRunning, requireAuthorized } from './admit-act'
import { checkValuesOrder } from './checks/check-values-order'
import type { CachedDeployment } from './deployment-cache'

/**
 * Starts a manual run from an owner’s signed `run` act. The act and the run are stored in one SQL statement.
 * @throws {Fault} `deployment_unknown`, `act_foreign`, `act_unfit`, `not_running`, `run_needs_message`, `run_needs_chain`,
 * `run_needs_schedule`, `bad_value`, `act_replayed`, `run_under_way`, `too_many_runs`, `backlog_full`, `operator_stopped`.
 */
export async function startManualRun(deps: ActDeps, signed: SignedAct, runAct: DeploymentAct): Promise<{ deployment: Hex; run: Hex }> {
  const found = await find(deps, runAct.deployment)
  const { id, name, version } = await requireAuthorized(found?.deployment ?? null, signed, runAct)
  checkName(runAct, name)
  const { trigger, exclusive } = checkManualStart(found)
  await checkValuesOrder(deps, runAct, version)
  const atMs = deps.clock.nowMs()
  const triggerKey = actKey(signed.act.nonce)
  const start = { deployment: id, version, triggerKey, input: inputOfRun(trigger, atMs, runAct), dueMs: atMs, atMs }
  const run = { ...newRun({ ...start, exclusive }), act: signed }
  checkRunLimit(deps, runAct, atMs)
  const outcome = await deps.runs.count(runAct, atMs, (limits) => deps.store.pressRun(run, actMessage(runAct), limits))
  if (outcome === 'created') return { deployment: id, run: run.run }
  if (outcome === 'replayed') throw actReplayedFault(signed.act)
  if (outcome === 'busy') throw runUnderWay()
  deps.known.forget(id)
  return startManualRun(deps, signed, runAct)
}

/** The fault of an act whose run would overlap another. */
export const runUnderWay = (): Fault =>
  new Fault('run_under_way', 'The previous run has not settled yet, and this deployment’s runs cannot overlap.', {
    remedy: 'Wait for it to end.',
    retry: true,
  })

/** Checks that a deployment could be run manually now, and starts nothing. @throws {Fault} as `startManualRun` does. */
export async function requireManualStart(deps: ActDeps, runAct: DeploymentAct): Promise<void> {
  const { trigger } = checkManualStart(await find(deps, runAct.deployment))
  inputOfRun(trigger, deps.clock.nowMs(), runAct)
}

function checkManualStart(found: CachedDeployment | null) {
  if (found?.deployment.operatorStop) throw stoppedByAdmin(found.deployment.operatorStop)
  if (found?.deployment.status !== 'running') throw notRunning('The deployment is paused.')
  const trigger = requireTrigger(found.trigger)
  if (trigger.delivery) {
    throw new Fault('run_needs_message', 'This deployment is triggered by a webhook, so it cannot be run manually.', {
      remedy: 'Send a request to its webhook URL; the deployment’s page shows how.',
    })
  }
  if (trigger.watch) {
    throw new Fault(
      'run_needs_chain',
      `This deployment is triggered by ${trigger.watch.chain}, so it cannot be run manually: its workers verify the trigger on chain.`,
      {
        remedy: 'Cause the trigger on the chain, or try the workflow with a past event in a dry run.',
      },
    )
  }
  if (trigger.scheduledOnly === 'paydays') {
    throw new Fault('run_needs_schedule', 'This deployment pays once for each scheduled time, so a manual run would be an extra payment.', {
      remedy: 'To pay a missed payday, choose Pay now on its open item, or use “phat deployments retry”.',
    })
  }
  if (trigger.scheduledOnly) {
    throw new Fault(
      'run_needs_schedule',
      'This deployment draws random numbers, so it cannot be run manually: that would allow a redraw.',
      {
        remedy: 'Wait for the next scheduled run, or try the workflow in a dry run.',
      },
    )
  }
  return { trigger, exclusive: found.exclusive }
}

/** Refuses a run without a query if a limit is known to be reached. @throws {Fault} `too_many_runs`, `backlog_full`. */
export function checkRunLimit({ runs }: Pick<ActDeps, 'runs'>, { deployment, owner }: DeploymentAct, atMs: number): void {
  const limitFault = runs.refusal({ deployment, owner }, atMs)
  if (limitFault) throw limitFault
}

/** Looks a deployment up in the cache. If it is not running there, it is reloaded, so that a stale entry never causes a refusal. */
async function find({ known }: ActDeps, id: Hex): Promise<CachedDeployment | null> {
  const found = await known.find(id)
  if (found?.deployment.status === 'running') return found
  known.forget(id)
  return known.find(id)
}
