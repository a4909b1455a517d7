import type { Hex } from 'viem'
import { canonicalJson, Fault, type HeldValue, inputPorts } from '../../../../bricks/kit'
import type { DeploymentRecord } from '../../../interfaces'
import { namedHoldersOf } from '../../../protocol/attest/holders'
import { explainInvalidRelease } from '../../../protocol/attest/releases'
import { stateKindOf } from '../../../protocol/delivery/state-kind'
import type { ReleaseAct } from '../../../protocol/deploy/act'
import { heldValuesOf } from '../../../protocol/health/held-values'
import { inputOfRun, triggerOf } from '../../../protocol/schedule/due'
import { findBrick } from '../../../workflow/compile/catalogue'
import { requireTrigger } from '../../runs/bundle-start'
import { type LoadedVersion, loadVersion } from '../../runs/load'
import { notRunning } from '../admit-act'
import { checkValuesOrder } from '../checks/check-values-order'
import type { CaseDeps } from '../deps'

const HOUR_MS = 3_600_000

/** What a client needs to draft a release. */
export interface ReleasePlan extends Pick<ReleaseAct, 'termsNonce' | 'values'> {
  /** Every Jump limit of the running version. `held` is null if it holds nothing. */
  limits: { node: string; name: string; held: Pick<HeldValue, 'value' | 'reference' | 'isFirst'> | null }[]
  /** False if the release only applies to later runs. */
  startsRun: boolean
  /** The suggested duration. */
  durationMs: number
}

/** Prepares a release, and refuses before anybody signs if it could not work. @throws {Fault} `deployment_unknown`, `not_running`, `operators_not_ready`. */
export async function planRelease(deps: CaseDeps, id: Hex): Promise<ReleasePlan> {
  const { store, catalogue } = deps
  const deployment = await store.deployment(id)
  if (!deployment) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the list of deployments.' })
  if (deployment.status === 'closed') throw notRunning('The deployment is closed.')
  const loaded = await loadVersion(deps, id, deployment.version)
  const { content } = loaded.bundle
  const holders = namedHoldersOf(content, catalogue)
  const heldValues = heldValuesOf(holders, (await store.state(id)).values)
  const held = new Map(heldValues.map(({ node, value, reference, isFirst }) => [node, { value, reference, ...(isFirst && { isFirst }) }]))
  const { delivery, watch, scheduledOnly, form } = requireTrigger(triggerOf(content, catalogue, id))
  const repeatsOutput = hasUnheldOutput(deps, loaded, held.keys())
  const isRunnable = deployment.status === 'running' && !repeatsOutput && !delivery && !watch && !scheduledOnly
  const values = isRunnable && form && held.size > 0 ? await repeatableValues(deps, loaded) : undefined
  const startsRun = isRunnable && (!form || values !== undefined)
  return {
    termsNonce: loaded.version.signedAct.act.nonce,
    limits: holders.map(({ step, name }) => ({ node: step.id, name, held: held.get(step.id) ?? null })),
    ...(values && { values }),
    startsRun,
    // Without a run of its own, a release must last until a daily sender’s next value.
    durationMs: (startsRun ? 6 : 48) * HOUR_MS,
  }
}

/** Whether a call or an effect can run while these steps hold their values. An extra run would then make it a second time. */
function hasUnheldOutput({ catalogue }: CaseDeps, { bundle: { content } }: LoadedVersion, held: Iterable<string>): boolean {
  const { steps } = content.plan
  const blocked = new Set(held)
  for (const { id, config, inputs, ...step } of steps) {
    const brick = findBrick(catalogue, step.brick, step.version)
    // A brick that joins branches runs without the held one.
    if (brick && Object.entries(inputs).some(([port, { node }]) => blocked.has(node) && inputPorts(brick, config)[port]?.absent !== 'omit'))
      blocked.add(id)
  }
  const hasCall = content.settlements.some(({ node, feed }) => !feed && !blocked.has(node))
  return hasCall || steps.some(({ id, kind }) => kind === 'effect' && !blocked.has(id))
}

/** Returns the values of a form’s newest run, unless a second run with them could repeat a call or count them twice. */
async function repeatableValues({ store, catalogue }: CaseDeps, { deployment, version, bundle: { content } }: LoadedVersion) {
  if (stateKindOf(content.plan.steps, catalogue) !== 'last_write' || content.settlements.some(({ feed }) => !feed)) return undefined
  const [run] = await store.runs({ deployment: deployment.id, limit: 1 })
  return run?.version === version.n && run.act && 'values' in run.act.act ? run.act.act.values : undefined
}

/**
 * Checks a release against the running version, whatever the prices are by now. Returns the input of the run that it starts at `atMs`, if any.
 * @throws {Fault} `act_unfit`, and those of `planRelease`.
 */
export async function checkRelease(deps: CaseDeps, { id, version }: DeploymentRecord, act: ReleaseAct, atMs: number) {
  const unfitFault = (message: string) => new Fault('act_unfit', message, { remedy: 'Sign a new release.' })
  const plan = await planRelease(deps, id)
  const { content } = (await loadVersion(deps, id, version)).bundle
  const reason = explainInvalidRelease(act, plan.termsNonce, content, deps.catalogue)
  if (reason) throw unfitFault(reason)
  if (act.untilMs <= atMs) throw unfitFault('The release has already ended.')
  // Repeating a form’s older values would undo their correction.
  if (act.values && canonicalJson(act.values) !== canonicalJson(plan.values ?? null))
    throw unfitFault('The release would repeat values of the form that are no longer held.')
  await checkValuesOrder(deps, act, version)
  const trigger = requireTrigger(triggerOf(content, deps.catalogue, id))
  return plan.startsRun && (!trigger.form || act.values) ? { input: inputOfRun(trigger, atMs, act) } : undefined
}
