import type { Hex } from 'viem'
import type { Agreement } from '../../protocol/agree/agreement'
import { evaluateSigned } from '../../protocol/attest/evaluate-signed'
import type { TailInput, TailResult } from '../../protocol/attest/evaluate-tail'
import { quorumOf } from '../../protocol/committee/committee'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from './load'
import { loadState } from './state'

const outcomes = createLruCachePerDeps<Promise<TailResult>>(1_000)
const agreements = createLruCachePerDeps<Promise<Agreement>>(1_000)

/** A pay list can have thousands of rows, so its run counts as this many more in a cache. */
const LIST_CACHE_SIZE = 10

/** Returns a run’s size in a cache. Its data grows with its workflow, so one with hundreds of bricks counts as many runs. */
export const cacheSizeOf = ({ bundle }: PreparedRun): number =>
  Math.ceil((bundle.content.plan.steps.length + 1) / 10) + (bundle.content.settlements.some(({ account }) => account) ? LIST_CACHE_SIZE : 0)

/** Loads a run’s agreement. It never changes once stored, so it is cached. */
export const agreementOf = (deps: Pick<RuntimeDeps, 'store'>, run: Hex): Promise<Agreement> =>
  agreements(deps).once(run, async () => {
    const agreement = await deps.store.agreement(run)
    if (!agreement) throw new Error(`Run ${run} has no agreement.`)
    // The agreement’s size is only known now.
    rememberAgreement(deps, run, agreement)
    return agreement
  })

/** Puts an agreement that has just been stored into the cache, which saves reading it back. */
export const rememberAgreement = (deps: Pick<RuntimeDeps, 'store'>, run: Hex, agreement: Agreement): void =>
  agreements(deps).set(
    run,
    Promise.resolve(agreement),
    Math.ceil((Object.keys(agreement.values).length + 1) / 3) + (agreement.dueRows ? LIST_CACHE_SIZE : 0),
  )

/**
 * Evaluates the workflow’s tail for a run’s agreement, once per process. The coordinator’s result has no authority of its own: it only
 * counts where the members’ signatures match it.
 */
export const outcomeOf = (deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, loaded: PreparedRun): Promise<TailResult> =>
  outcomes(deps).once(loaded.run.id, () => evaluateRun(deps, loaded), cacheSizeOf(loaded))

async function evaluateRun(deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, loaded: PreparedRun): Promise<TailResult> {
  const { run } = loaded
  const input = await tailInputOf(deps, loaded, await agreementOf(deps, run.id))
  return evaluateSigned(input, () => deps.store.attestations(run.id), quorumOf(run.prepared.committee.members.length).q)
}

/** Loads the inputs of a run’s tail for an agreement, which need not be stored yet. */
export async function tailInputOf(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  loaded: PreparedRun,
  agreement: Agreement,
): Promise<TailInput> {
  const { run, deployment, bundle, terms } = loaded
  const { version, values } = await loadState(deps.store, deployment.id, run.prepared)
  return {
    bundle,
    catalogue: deps.catalogue,
    deployment: deployment.id,
    run: run.id,
    validityMs: terms.validityMs,
    targets: run.prepared.targets,
    agreement,
    trigger: run.input,
    state: { version, values },
    notAfterMs: run.prepared.queue?.notAfterMs,
    releases: run.prepared.releases,
    termsNonce: termsNonceOf(loaded.version.signedAct.act),
  }
}
