import type { Hex } from 'viem'
import type { SignedRelease } from '../../../protocol/deploy/act'
import { actMessage } from '../../../protocol/deploy/message'
import { actKey } from '../../../protocol/schedule/due'
import { newRun } from '../../runs/new-run'
import { type ActDeps, actOvertakenFault, actReplayedFault, checkName, requireAuthorized } from '../admit-act'
import { checkRelease } from './plan-release'

/**
 * Stores an owner’s release of held values, and starts a run if the trigger allows that. The run waits for one that is in progress.
 * @throws {Fault} `act_replayed`, `too_many_runs`, `backlog_full`, and those of `requireAuthorized` and `checkRelease`.
 */
export async function releaseValues(deps: ActDeps, signed: SignedRelease): Promise<{ deployment: Hex; run?: Hex }> {
  const { store, clock } = deps
  const { act } = signed
  const found = await requireAuthorized(await store.deployment(act.deployment), signed, act)
  const { id: deployment, name, version } = found
  checkName(act, name)
  const atMs = clock.nowMs()
  const start = await checkRelease(deps, found, act, atMs)
  const run = start && newRun({ ...start, deployment, version, triggerKey: actKey(act.nonce), dueMs: atMs, atMs, act: signed })
  const release = { signed, message: actMessage(act), version, atMs }
  const outcome = await (run
    ? deps.runs.count(act, atMs, (limits) => store.saveRelease({ ...release, start: { run, limits } }))
    : store.saveRelease(release))
  if (outcome === 'replayed') throw actReplayedFault(act)
  if (outcome !== 'created') throw actOvertakenFault()
  return { deployment, ...(run && { run: run.run }) }
}
