import { Fault } from '../../../bricks/kit'
import type { EpochSeal, Prepared } from '../../interfaces'
import { holdersOf } from '../../protocol/attest/holders'
import { releasesInForce } from '../../protocol/attest/releases'
import { isRetry, requireRetryTarget, retryInputSchema } from '../../protocol/attest/retry'
import { type Committee, operatorCards, quorumOf, type WorkerCard } from '../../protocol/committee/committee'
import { committeePolicyOf, operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { relevantRuntimes } from '../../protocol/record/runtimes'
import { epochOf } from '../../protocol/schedule/due'
import { zonesIn } from '../../workflow/bundle/time-zones'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import { openTargets } from '../destinations'
import { OWN_RUNTIME } from '../own-runtime'
import type { LoadedRun, LoadedVersion, PreparedRun } from '../runs/load'
import { checkNodes } from '../runs/node-presence'
import { drawForEpoch } from '../signer-sets/draw'
import { sealEpoch } from '../signer-sets/epoch'
import { findPendingWrites } from './pending-writes'
import { endOrPostpone, STATE_WAITS } from './postpone'
import { planQueuedStart } from './queued-start'
import { startingState } from './starting-state'

/** Step 1 of a run: determines the committee, and opens each target chain for it. Returns null if the run was ended or postponed instead. */
export async function prepare(deps: RuntimeDeps, due: LoadedRun): Promise<PreparedRun | null> {
  try {
    const status = operatorsOf(due.terms) ? await checkNodes(deps, due.terms) : undefined
    const parties = [{ name: 'the installation', about: OWN_RUNTIME }, ...(status?.runtimes ?? [])]
    const runtimes = relevantRuntimes(parties, zonesIn(due.bundle.content.plan.steps.map(({ config }) => config)).length > 0)
    const startedMs = Math.max(deps.clock.nowMs(), due.run.dueMs)
    const loaded = RUN_KINDS[due.run.kind].isQueued ? { ...due, run: { ...due.run, epoch: epochOf(startedMs) } } : due
    const chosen = await chooseCommittee(deps, loaded)
    const targets = await openTargets(deps, loaded, chosen.committee)
    if (isRetry(due.run)) requireRetryTarget(due.bundle, targets.targets, retryInputSchema.parse(due.run.input))
    const queue = await planQueuedStart(deps, due, startedMs, targets.targets)
    const state = await startingState(deps, loaded)
    const pendingWrites = await findPendingWrites(deps, loaded, { ...chosen, ...targets })
    const releases = await loadReleases(deps, loaded)
    const prepared = {
      ...chosen,
      ...releases,
      ...targets,
      ...state,
      pendingWrites,
      ...(queue && { queue }),
      ...(runtimes && { runtimes }),
      note: due.run.note,
    }
    return { ...loaded, run: { ...loaded.run, prepared } }
  } catch (error) {
    // An outage of the database says nothing about the run, so the run queue retries it.
    if (!(error instanceof Fault) || error.code === 'database_down') throw error
    // The run queue retries a drawn committee’s run after other transient faults.
    if (error.retry && !operatorsOf(due.terms) && !['account_opening', ...STATE_WAITS].includes(error.code)) throw error
    await endOrPostpone(deps, due, error)
    return null
  }
}

/** Every run carries the releases in force, so a failed run, a restart or a pause loses none. */
async function loadReleases(
  { store, catalogue, clock }: RuntimeDeps,
  { run, bundle, version }: LoadedRun,
): Promise<Pick<Prepared, 'releases'>> {
  if (holdersOf(bundle.content.plan.steps, catalogue).length === 0) return {}
  const stored = (await store.releases([run.deploymentId])).get(run.deploymentId) ?? []
  const releases = releasesInForce(stored, version.signedAct.act.nonce, clock.nowMs())
  // The field also marks the evidence of a release’s own run, even if that starts after the release has ended.
  return releases.length > 0 || run.act?.act.action === 'release' ? { releases } : {}
}

async function chooseCommittee(deps: RuntimeDeps, loaded: LoadedRun): Promise<Pick<Prepared, 'committee' | 'randomness' | 'epochBlock'>> {
  const { run, terms } = loaded
  const operators = operatorsOf(terms)
  if (operators)
    return {
      committee: { ...quorumOfTerms(terms), epoch: run.epoch, members: operatorCards(operators) },
      randomness: '0x',
      epochBlock: '0',
    }
  const seal = await sealEpoch(deps, run.epoch)
  return { committee: await committeeOf(deps, loaded, seal), randomness: seal.randomness, epochBlock: String(seal.blockNumber) }
}

const committees = createLruCachePerDeps<Promise<Committee>>(1_000)

function committeeOf(
  deps: RuntimeDeps,
  { deployment, terms }: Pick<LoadedVersion, 'deployment' | 'terms'>,
  seal: EpochSeal,
): Promise<Committee> {
  const { randomness, n: epoch } = seal
  const policy = committeePolicyOf(terms)
  return committees(deps).once(`${deployment.id}/${epoch}/${randomness}/${JSON.stringify(policy)}`, async () => {
    const { drawn } = drawForEpoch(deps, seal, policy, deployment.id)
    const addresses = await deps.workers.addresses(drawn.map(({ index }) => index))
    const members: WorkerCard[] = drawn.flatMap((entry, i) => {
      const address = addresses[i]
      return address ? [{ ...entry, address }] : []
    })
    return { ...quorumOf(policy.n), epoch, members: members.sort((a, b) => (a.address < b.address ? -1 : 1)) }
  })
}
