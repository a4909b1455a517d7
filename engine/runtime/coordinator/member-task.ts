import { sightingSchema } from '../../../bricks/kit'
import type { MemberTask } from '../../interfaces'
import { isOperator } from '../../protocol/committee/committee'
import { operatorsOf } from '../../protocol/deploy/terms'
import { secretNeeds } from '../../workflow/bundle/secret-needs'
import type { RuntimeDeps } from '../deps'
import { watermarkOfTask } from '../recovery/watermark'
import { ciphertextsOfTask, deploymentOfTask, type PreparedRun, type SharedTask } from '../runs/load'
import { drawOf, stateProof } from '../signer-sets/state-proof'

/**
 * Loads everything that the committee’s members need to verify and execute a run. The parts that never change are taken from `earlier`,
 * because members do not verify the same objects a second time.
 */
export async function memberTask(deps: RuntimeDeps, loaded: PreparedRun, earlier?: SharedTask): Promise<SharedTask> {
  const { run, deployment, version, terms } = loaded
  const names = secretNamesOf(deps.catalogue, loaded)
  const { id, triggerKey, input, dueMs, epoch, act, prepared } = run
  const [carried, draw, newestAct, state, secrets, faults, ciphertexts, eventProof, watermark] = await Promise.all([
    deploymentOfTask(deps, loaded),
    earlier ? earlier.draw : drawOf(deps, { deployment, terms }, epoch, prepared),
    deps.store.newestAct(deployment.id),
    earlier?.state ?? stateProof(deps, deployment.id, prepared),
    names ? deps.store.secrets(deployment.owner, names) : [],
    deps.store.workerFaults(),
    ciphertextsOfTask(deps, loaded),
    earlier ? null : loadEventProof(deps, loaded),
    earlier ? null : watermarkOfTask(deps, loaded),
  ])
  return {
    run: earlier?.run ?? { id, triggerKey, input, dueMs, epoch, act },
    deployment: carried,
    signedAct: version.signedAct,
    newestAct: newestAct ?? version.signedAct,
    bundleText: version.bundleText,
    prepared,
    draw,
    state,
    secrets,
    faults,
    ...ciphertexts,
    ...watermark,
    ...(eventProof && { eventProof }),
  }
}

/** Returns the names of the installation’s secrets that a run needs. Operators read sources with the secrets on their nodes. */
export function secretNamesOf(catalogue: RuntimeDeps['catalogue'], { bundle, terms }: Pick<PreparedRun, 'bundle' | 'terms'>) {
  const { secrets: all } = bundle.content.permissions
  return all && operatorsOf(terms) ? secretNeeds(bundle.content, catalogue, 'installation').map(({ name }) => name) : all
}

function loadEventProof({ store }: RuntimeDeps, { run }: PreparedRun) {
  const sighting = run.turn === 'active' ? sightingSchema.safeParse(run.input).data : undefined
  return sighting?.kind === 'substrate-event' ? store.eventProof(sighting.block.hash) : null
}

/**
 * Returns the task of one member, and the interface that reaches it. A node gets nothing that the installation has encrypted: its secrets
 * are its operator’s own, or sealed to it by the owner.
 */
export function addressTask(deps: RuntimeDeps, task: SharedTask, worker: MemberTask['worker']) {
  return isOperator(worker)
    ? { member: deps.nodes, task: { ...task, worker, secrets: [], faults: null } }
    : { member: deps.workers, task: { ...task, worker } }
}
