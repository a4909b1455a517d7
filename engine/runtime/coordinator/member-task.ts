import { effectsHash } from '../../attest/evaluate-tail'
import type { MemberTask, StateProof } from '../../world'
import { loadVersion, type PreparedRun } from '../runs/load'
import { drawIn, sealThen } from '../signer-sets/draw'
import type { RuntimeWorld } from '../world'

/** What all members of a committee are shown; each is told besides who it is. */
export type SharedTask = Omit<MemberTask, 'worker'>

/** A run as the members of its committee are shown it. */
export async function memberTask(world: RuntimeWorld, { run, deployment, version, bundle, terms }: PreparedRun): Promise<SharedTask> {
  const names = bundle.content.permissions.secrets
  const { id, triggerKey, input, dueMs, epoch, act, prepared } = run
  const [seal, newestAct, state, secrets, faults] = await Promise.all([
    sealThen(world, epoch, prepared.randomness),
    world.store.newestAct(deployment.id),
    stateProof(world, deployment.id, prepared.stateVersion),
    names ? world.store.secrets(deployment.owner, names) : [],
    world.store.workerFaults(),
  ])
  return {
    run: { id, triggerKey, input, dueMs, epoch, act },
    deployment,
    signedAct: version.signedAct,
    newestAct: newestAct ?? version.signedAct,
    bundleText: version.bundleText,
    prepared,
    draw: drawIn(world, seal, terms.committee, deployment.id).draw,
    state,
    secrets,
    faults,
  }
}

/** The snapshot that a run starts from, with the signatures of those who made it. */
export async function stateProof(world: RuntimeWorld, deployment: `0x${string}`, version: number): Promise<StateProof> {
  if (version === 0) return { version: 0, values: {}, run: null, proof: null }
  const { store } = world
  const snapshot = await store.state(deployment, version)
  const maker = snapshot.run && (await store.run(snapshot.run))
  if (!maker?.prepared) return { ...snapshot, proof: null }
  const { version: made, bundle, terms } = await loadVersion(world, deployment, maker.version)
  const tells = bundle.content.plan.steps.some(({ kind }) => kind === 'effect')
  const agreement = tells ? await store.agreement(maker.id) : null
  return {
    ...snapshot,
    proof: {
      run: maker.id,
      signedAct: made.signedAct,
      kind: maker.status === 'skipped' ? 'skip' : 'settle',
      epoch: maker.epoch,
      randomness: maker.prepared.randomness,
      epochBlock: maker.prepared.epochBlock,
      draw: drawIn(world, await sealThen(world, maker.epoch, maker.prepared.randomness), terms.committee, deployment).draw,
      effects: agreement && effectsHash(bundle.digest, agreement.setHash),
      attestations: await store.attestations(maker.id),
    },
  }
}
