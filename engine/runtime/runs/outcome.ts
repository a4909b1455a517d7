import type { Hex } from 'viem'
import type { Agreement } from '../../protocol/agree/agreement'
import { evaluateTail, type TailInput, type TailResult } from '../../protocol/attest/evaluate-tail'
import { recoverSignedOutcome, withSignedOutcome } from '../../protocol/attest/signed-outcome'
import { termsNonceOf } from '../../protocol/deploy/terms'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from './load'
import { loadState } from './state'
import { markUnsavedState } from './unsaved-state'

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

/** Returns a run’s outcome, once per process. It has no authority of its own: it only counts where the members’ signatures match it. */
export const outcomeOf = (deps: Pick<RuntimeDeps, 'store' | 'catalogue'>, loaded: PreparedRun): Promise<TailResult> =>
  outcomes(deps).once(loaded.run.id, async () => loadOutcome(deps, loaded, await agreementOf(deps, loaded.run.id)), cacheSizeOf(loaded))

/** Puts an outcome that has just been stored into the cache. */
export const rememberOutcome = (deps: Pick<RuntimeDeps, 'store'>, loaded: PreparedRun, outcome: TailResult): void =>
  outcomes(deps).set(loaded.run.id, Promise.resolve(outcome), cacheSizeOf(loaded))

/** Loads the reports and the state that a run’s members were asked to sign, and evaluates its tail again for the traces. */
export async function loadOutcome(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  loaded: PreparedRun,
  agreement: Agreement,
): Promise<TailResult> {
  const { store } = deps
  const { id, status } = loaded.run
  const [input, stored] = await Promise.all([tailInputOf(deps, loaded, agreement), store.signedOutcome(id)])
  const computed = await evaluateTail(input)
  if (stored) return withSignedOutcome(computed, stored)
  const [attestations, sent, events] = await Promise.all([store.attestations(id), store.settlements(id), store.events(id, 0)])
  const isSettled = status === 'settled'
  const hasAllSlots = isSettled || events.some(({ type }) => type === 'attestation.received')
  const signed = recoverSignedOutcome(input, computed, { attestations, sent, isSettled, hasAllSlots })
  return markUnsavedState(deps, loaded, withSignedOutcome(computed, signed), computed)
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
