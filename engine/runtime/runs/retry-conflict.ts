import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { RunRecord } from '../../interfaces'
import type { RetryInput } from '../../protocol/attest/retry'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { triggerOf } from '../../protocol/schedule/due'
import { requestContractOf } from '../../protocol/settle/answers/request-contract'
import { findBrick } from '../../workflow/compile/resolve'
import type { RuntimeDeps } from '../deps'
import { hasNewerCall, originOfCall } from './call-origin'
import { type LoadedVersion, loadVersion } from './load'
import { policyOfVersion } from './policy'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue'>

/** Why a call must not be signed again. A superseded call leaves no open item. */
interface RetryConflict {
  reason: string
  isSuperseded: boolean
  /** What to do instead, if trying again cannot help. */
  remedy?: string
}

const LATER_RUNS_DELETED: RetryConflict = {
  reason: 'Retention has deleted later runs, one of which may have signed a newer value.',
  remedy: 'Check which value the contract holds, have a new run write the current one if needed, and dismiss the item.',
  isSuperseded: false,
}

/** Returns why the runs since an expired call forbid signing it again, or undefined if they do not. `version` is the newest version. */
export async function findRetryConflict(
  deps: Deps,
  version: number,
  { chain, report }: Pick<RetryInput, 'chain' | 'report'>,
): Promise<RetryConflict | undefined> {
  const { store, catalogue } = deps
  const old = await store.run(report.run)
  if (!old) return undefined
  const origin = await originOfCall(deps, old, report.slot)
  if (origin.isLatestValue && (await hasNewerCall(deps, old, report.slot, version)))
    return { reason: 'A later run has signed this call with a newer value.', isSuperseded: origin.version === version }
  if (origin.isLatestValue && (await store.hasDeletedRunAfter(old))) return LATER_RUNS_DELETED
  const { state } = policyOfVersion(catalogue, await loadVersion(deps, old.deploymentId, version))
  if (familyOf(chain) !== 'substrate' || state === 'none' || state === 'last_write') return undefined
  // A Substrate chain records only its last run. After a retry, members would take the undelivered run for delivered, and refuse every run.
  const { run: writer } = await store.state(old.deploymentId)
  const undelivered = await store.lastUndeliveredRun(old.deploymentId, writer)
  if (!undelivered || undelivered === writer) return undefined
  return { reason: 'The workflow must first complete a run, because its last call was not delivered.', isSuperseded: false }
}

/** Returns why the event of `run` must not be retried under the `newest` version, or undefined if it may. */
export async function findEventConflict(deps: Deps, newest: LoadedVersion, run: RunRecord): Promise<string | undefined> {
  return (await findEarlierAnswer(deps, newest, run)) ?? findNewerState(deps, newest, run)
}

/** Members answer an event only once, but they know nothing of what another committee has signed. */
async function findEarlierAnswer(deps: Deps, { bundle, terms, deployment }: LoadedVersion, run: RunRecord) {
  const { content } = bundle
  const watch = triggerOf(content, deps.catalogue, deployment.id, requestContractOf(content, terms, deployment.id))?.watch
  // An idempotent request needs a new answer in each block that a reorg moves it to.
  const attempts = await deps.store.eventAttempts(run, !watch?.isIdempotent)
  const answer = attempts.find(({ isAnswer }) => isAnswer)
  if (answer) return `Run ${answer.number} has already handled this event.`
  for (const { number, version } of attempts.filter(({ mayBeSigned }) => mayBeSigned)) {
    const earlier = await loadVersion(deps, deployment.id, version)
    if (signersOf(earlier.terms) !== signersOf(terms))
      return `The committee has changed since run ${number}, whose workers may have signed a report for this event.`
  }
  return undefined
}

/** Identifies a committee. Simulated workers of different days see each other’s signatures, so only their number counts. */
function signersOf(terms: LoadedVersion['terms']): string {
  const addresses = operatorsOf(terms)?.map(({ address }) => address)
  return addresses?.join() ?? String(quorumOfTerms(terms).n)
}

/** An event must not overwrite the state of later events. A feed ignores a late value by itself. */
async function findNewerState({ store, catalogue }: Deps, { bundle }: LoadedVersion, run: RunRecord) {
  const [ordered] = bundle.content.plan.steps.flatMap(({ brick, version, inputs }) => {
    const found = findBrick(catalogue, brick, version)
    return found?.stateful && !found.state?.acceptsLateRuns?.(Object.keys(inputs)) ? found.title : []
  })
  if (ordered === undefined || !(await store.hasLaterEvent(run))) return undefined
  return `A later event has already run, and this one would overwrite the newer state of the brick “${ordered}”.`
}
