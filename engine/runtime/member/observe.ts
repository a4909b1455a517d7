import { Fault } from '../../../bricks/kit'
import type { MemberObservation, MemberTask } from '../../interfaces'
import { isRetry } from '../../protocol/attest/retry'
import { observationBodySchema } from '../../protocol/observe/observation'
import { observe } from '../../protocol/observe/observe'
import { withQueueBudget } from '../../protocol/observe/queue-budget'
import { withReleaseMark } from '../../protocol/observe/release-mark'
import { type HttpWithSecrets, withSecrets } from '../../protocol/observe/secrets'
import { isStorable, toStorableJson } from '../../protocol/observe/storable'
import { unstorableReplyFault, withStorableReplies } from '../../protocol/observe/storable-replies'
import { observationHash, signObservation } from '../../protocol/observe/witness'
import { distortAll, shiftOf } from '../../simulator/faults'
import { optionalValuesOf } from '../../workflow/compile/optional-values'
import { crashAfter } from '../runs/crash-point'
import { checkAwaitedChain, deferIfChainIsDown } from './chain-outage'
import { checkActs, refuseOlderActs } from './check-acts'
import { checkSighting } from './check-sighting'
import type { MemberDeps } from './deps'
import { injectedFaultOf } from './fault-injection'
import { finishTogether } from './finish-together'
import { signerFor } from './identity'
import { createIdentityMemo } from './identity-memo'
import { openNodeSecrets, openSecrets, tokensOf } from './open-secrets'
import { checkNewestValues } from './queue/check-newest-values'
import { checkRetriedCall } from './queue/verify-retry'
import { readSettled } from './read-settled'
import { keepRun } from './recovery/keep'
import { refuse } from './refuse'
import { advanceStateLog } from './state-log'
import { withTimeLimit } from './time-limit'
import { type VerifiedTask, verifyTask } from './verify-task'

/**
 * Handles an observe request as one member: verifies the task, executes the workflow’s head and signs the observation. A worker stores its
 * first observation for a run and returns it on every retry, so the coordinator cannot retry until it gets a value it prefers.
 */
export async function observeAsMember(task: MemberTask, deps: MemberDeps): Promise<MemberObservation> {
  const { run, prepared, state, worker } = task
  const verified = await verifyTask(task, deps)
  const { bundle, catalogue, trigger } = verified
  const signer = signerFor(worker, deps)
  const fault = injectedFaultOf(task, deps)
  if (fault?.kind === 'crash') throw simulatedCrashFault()
  await checkActs(task, deps)
  await advanceStateLog(task, verified, deps)
  if ('node' in deps) await keepRun(task, verified, deps)
  if (trigger.watch) await checkSighting(task, trigger.watch, deps)
  if (isRetry(run)) await checkRetriedCall(task, deps)
  const settled = await readSettled(task, verified, deps)
  const key = `${run.id}/${worker.address}`
  await checkAwaitedChain(key, deps)
  if ('node' in deps) await checkNewestValues(task, bundle, deps)
  const startedMs = deps.clock.monotonicMs()
  const baseHttp = (await httpWithSecrets(task, verified, deps)).using(tokensOf(task, deps))
  const http = withQueueBudget(baseHttp, bundle.content.limits.timeMs, () => deps.clock.monotonicMs())
  // A new seal may be another account’s key, so the responses to the previous one are not reused.
  const cacheScope = [worker.address, task.deployment.id, ...(verified.terms.sealed ?? []).map(({ hash }) => hash)].join('/')
  const cachedHttp = deps.cache ? deps.cache.of(cacheScope, http) : http
  const optional = optionalValuesOf(bundle.content.plan.steps, catalogue)
  // With optional values, a response that cannot be stored must cost only the value that depends on it.
  const isolatesSources = optional.size > 0
  const observing = observe({
    bundle,
    catalogue,
    run: run.id,
    worker: worker.address,
    trigger: run.input,
    state: { version: state.version, values: state.values },
    settled,
    nowMs: deps.clock.nowMs(),
    http: isolatesSources ? withStorableReplies(cachedHttp) : cachedHttp,
    tick: () => deps.clock.monotonicMs(),
  })
  const timed = withTimeLimit(deps.clock, bundle.content.limits.timeMs, observing).then((observed) => ({
    observed,
    tookMs: Math.round((deps.clock.monotonicMs() - startedMs) * 10) / 10,
  }))
  const { observed, tookMs } = await finishTogether(prepared, deps.clock, timed)
  const { body, exchanges } = withReleaseMark(observed)
  const traces: typeof observed.traces =
    isolatesSources && !isStorable(observed.traces) ? JSON.parse(toStorableJson(observed.traces)) : observed.traces
  await deferIfChainIsDown(key, bundle, observed, deps, optional)
  if (fault?.kind === 'lag') await deps.clock.sleep(fault.lagMs)
  const reportedBody =
    fault?.kind === 'lie' || fault?.kind === 'collude'
      ? observationBodySchema.parse({ ...body, values: distortAll(body.values, shiftOf(fault)) })
      : body
  const signed = await signObservation(reportedBody, (digest) => signer.sign(digest))
  const observation = { ...signed, worker: worker.address, hash: observationHash(reportedBody), exchanges, trace: traces, tookMs }
  if (!isStorable(observation)) throw unstorableReplyFault()
  const { said, seen } = await deps.journal.observe(task.deployment.id, observation, deps.clock.nowMs())
  crashAfter('worker.observed')
  refuseOlderActs(task, seen)
  if (said) return { ...said, clockMs: deps.clock.nowMs() }
  throw refuse('This worker observed the run long ago, and does not observe a run twice.')
}

const memoizeHttp = createIdentityMemo<HttpWithSecrets>()

/** Returns the HTTP client that fills in and masks the owner’s secrets. Simulated members of one run share it. */
async function httpWithSecrets(task: MemberTask, verified: VerifiedTask, deps: MemberDeps): Promise<HttpWithSecrets> {
  const { prepared, secrets, deployment } = task
  const { bundle } = verified
  const nowMs = () => deps.clock.nowMs()
  if ('node' in deps)
    return withSecrets(deps.node.limitRequests(deps.http, deployment.owner), await openNodeSecrets(task, verified, deps), nowMs)
  return memoizeHttp([prepared, secrets, deployment, bundle, deps], async () =>
    withSecrets(deps.http, openSecrets(task, bundle, deps), nowMs),
  )
}

/** Builds the fault that simulates a member that does not respond. */
export const simulatedCrashFault = (): Fault =>
  new Fault('worker_silent', 'The worker is not responding.', {
    remedy: 'No action is needed: the committee tolerates up to f missing workers.',
  })
