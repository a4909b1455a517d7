import type { MemberObservation } from '../../interfaces'
import { canComplete, explainAbsences } from '../../protocol/agree/absences'
import type { Agreement, Shortfall } from '../../protocol/agree/agreement'
import { basisOf } from '../../protocol/agree/basis'
import { type Choice, chooseSet } from '../../protocol/agree/choose-set'
import { commonCause, headFailures, type WorkerFailure } from '../../protocol/agree/common-cause'
import { MAX_SKEW_MS, timesOf } from '../../protocol/agree/observation-times'
import { operatorsOf } from '../../protocol/deploy/terms'
import { derivedSteps } from '../../protocol/evaluate/evaluate'
import { TIME_SLACK_MS } from '../../protocol/observe/queue-budget'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { monotonicClock } from '../async/monotonic-clock'
import type { RuntimeDeps } from '../deps'
import { endRun, joinSentences } from '../runs/finish'
import type { PreparedRun, SharedTask } from '../runs/load'
import { planLists } from '../runs/safe/plan-lists'
import { agreementRefusedEvent, whyRefused } from './agreement-events'
import { isWrittenSince, skipHandledRun } from './already-handled'
import { askMembers, countPendingMembers, type MemberRefusal, type MemberResponse } from './ask-members'
import { checkRelease } from './check-release'
import { observationDeadlineOf } from './deadline'
import { addressTask } from './member-task'
import { createProgressWriter } from './observe-progress'
import { interruptionNote, maxReadWaitMs, waitingMembers, whyExpiredInOutage, whyPostponed, whyReadOutdated, whyReplaced } from './outage'
import { parkingOf } from './park-event'
import { isSuperseded } from './postpone'
import { seemsToRevokeTokens } from './revoked-tokens'
import { EarlierObservation, observationRejectedEvent, validateObservation } from './validate-observation'

/** The longest single sleep, kept short so that a change of the system clock is noticed. */
const MAX_WAIT_MS = 5_000
/**
 * The minimum time that operators’ nodes get after a quorum has responded. With the usual grace period, the farthest node would always be
 * too late.
 */
const OPERATOR_GRACE_MS = 2_000
/** A secret’s time of last use is only this precise, which saves a busy deployment one commit per run. */
const SECRET_USE_PRECISION_MS = 10_000

/**
 * Steps 2 to 4 of a run: requests an observation from every member and computes the agreement. It tries once all have responded, once a
 * quorum has and `graceMs` has passed, or at the deadline. An optional value without a quorum is awaited while the remaining members could
 * complete it. The agreement is stored before any member sees it, so a process that takes over
 * proposes the same one. A run whose members wait for a chain or a database is postponed, for as long as its report would be valid.
 * Returns null if there is no agreement or the run cannot continue here.
 */
export async function observe(deps: RuntimeDeps, loaded: PreparedRun, task: SharedTask): Promise<PreparedRun | null> {
  const { run, bundle, deployment, terms } = loaded
  const { committee } = run.prepared
  const { n, f, q } = committee
  const hasOperators = operatorsOf(terms) !== undefined
  const isQueued = RUN_KINDS[run.kind].isQueued
  const gracePeriodMs = Math.max(deps.timeouts.graceMs, hasOperators ? OPERATOR_GRACE_MS : 0)
  const nowMs = monotonicClock(deps.clock)
  const stored = run.status === 'observing' ? await deps.store.observations(run.id) : []
  const secrets = task.secrets.map(({ name }) => name)
  const isLastUsedStale = task.secrets.some(
    ({ lastUsedMs }) => lastUsedMs === null || Math.abs(nowMs() - lastUsedMs) >= SECRET_USE_PRECISION_MS,
  )
  if (isLastUsedStale && run.status === 'due') await deps.store.markSecretsUsed(deployment.owner, secrets, nowMs())

  const basis = basisOf(task)
  const received = new Set(stored.map(({ body }) => body.worker))
  const askedMs = nowMs()
  const deadlineMs = askedMs + deps.timeouts.observeMs
  const postponeUntilMs = (run.deadlineMs ?? deadlineMs) + terms.validityMs
  const responses = askMembers(
    committee.members.filter(({ address }) => !received.has(address)),
    { ...deps.clock, nowMs },
    async (worker) => {
      const addressed = addressTask(deps, task, worker)
      const observation = validateObservation(await addressed.member.observe(addressed.task), worker, loaded, basis, deps)
      const about = hasOperators ? (await deps.store.operator(worker.address))?.about : undefined
      if (about) checkRelease(observation, about.program, run)
      return observation
    },
  )
  const progress = createProgressWriter(deps, loaded, responses, { askedMs, deadlineMs })
  const window = { dueMs: run.dueMs, validityMs: terms.validityMs }
  const times = { window, createdMs: run.createdMs, askedMs }
  const setInput = { bundle, catalogue: deps.catalogue, run: run.id, policy: { n, f, q }, basis, ...times }

  const { steps } = bundle.content.plan
  const parking = parkingOf(deps, loaded)

  async function listRecords() {
    const earlier = stored.length > 0 ? await deps.store.observationRecords(run.id) : []
    return [...earlier.filter(({ body }) => received.has(body.worker)), ...responses.answers.map(({ answer }) => answer)]
  }

  const listFailures = async (relevant?: (agreeStep: string) => boolean): Promise<Map<string, WorkerFailure[]>> =>
    new Map((await listRecords()).map(({ body, trace }) => [body.worker, headFailures(steps, trace, relevant, body.values)]))

  async function propose(agreement: Agreement, gapMs: number): Promise<PreparedRun | null> {
    const remarks = [await explainMissingValues(agreement), gapMs > 0 ? interruptionNote(gapMs) : '']
    const traces = agreement.absent ? (await listRecords()).map(({ trace }) => trace) : []
    const explained = explainAbsences(agreement, steps, traces, committee)
    const planned = await planLists(deps, loaded, withExcusedMembers(explained, waitingMembers(responses.transientErrors)))
    if ('waitReason' in planned) return progress.postpone(planned.waitReason)
    return progress.agreed(planned.agreement, joinSentences([...remarks, ...planned.remarks]))
  }

  /** Names the failure for which members agreed that there is no value. The tail cannot know it. */
  async function explainMissingValues({ values, absent = [], idle = [] }: Agreement): Promise<string> {
    const isUnexplained = (id: string) => ![...absent, ...idle].some(({ node }) => node === id)
    if (!Object.entries(values).some(([id, outputs]) => Object.keys(outputs).length === 0 && isUnexplained(id))) return ''
    // The tail repeats the steps that follow from the trigger alone, and names their failures itself.
    const derived = new Set(derivedSteps(steps, deps.catalogue).map(({ id }) => id))
    const isRootFailure = ({ node = '', fault }: WorkerFailure) => fault.code !== 'skipped' && !derived.has(node)
    const failures = [...(await listFailures(isUnexplained)).values()].map((own) => own.filter(isRootFailure))
    return commonCause(failures, committee)?.message ?? ''
  }

  async function endWithoutAgreement(shortfall: Shortfall, { expired, gapMs }: Choice, atMs: number): Promise<null> {
    if (expired.length > 0) {
      const observedMs = Math.min(...timesOf(expired))
      // After a restore, the original installation may have completed the run with these observations.
      if (isQueued && (stored.length === 0 || (await isWrittenSince(deps, loaded, observedMs))))
        await skipHandledRun(deps, loaded, observedMs, progress.takeUnsaved())
      else await endRun(deps, run, 'failed', whyExpiredInOutage(atMs - observedMs, terms.validityMs), progress.takeUnsaved())
      return null
    }
    // `isHostOverloaded` means that this machine is overloaded. Members abort the workflow’s head at its time limit, so a slow data source cannot
    // explain a member that is still working after that limit.
    const isHostOverloaded = !hasOperators && responses.working > 0 && atMs - deadlineMs > bundle.content.limits.timeMs + TIME_SLACK_MS
    const failuresOf = await listFailures()
    const failures = [...failuresOf.values()]
    const withoutValue = committee.members.filter(({ address }) => failuresOf.get(address)?.length)
    const revokesTokens = hasOperators && seemsToRevokeTokens(steps, deps.catalogue, failures, f)
    const why = whyRefused({ shortfall, failures, withoutValue, responses, policy: committee, isHostOverloaded, gapMs, revokesTokens })
    const events = [
      ...responses.transientErrors.flatMap(observationRejectedEvent),
      agreementRefusedEvent({ ...shortfall, message: why.reason }),
    ]
    await endRun(deps, run, 'refused', why, progress.takeUnsaved(events))
    return null
  }

  let quorumMs: number | undefined
  let evaluatedCount = 0
  let isAwaitingValues = false
  try {
    for (;;) {
      const records = parking && stored.length > 0 ? await listRecords() : responses.answers.map(({ answer }) => answer)
      const observations = [...stored, ...responses.answers.map(({ answer: { body, signature } }) => ({ body, signature }))]
      const atMs = nowMs()
      const isLate = atMs >= deadlineMs
      const replaced = withCode([...responses.refusals, ...responses.transientErrors], 'block_replaced')
      if (replaced.length > n - q) {
        await endRun(deps, run, 'skipped', whyReplaced(replaced, committee), progress.takeUnsaved())
        return null
      }
      const earlierTimes = responses.refusals.flatMap(({ fault }) => (fault instanceof EarlierObservation ? fault.observedAtMs : []))
      if (isQueued && earlierTimes.length > Math.max(f, n - q)) {
        await skipHandledRun(deps, loaded, Math.min(...earlierTimes), progress.takeUnsaved())
        return null
      }
      const pruned = parking?.prunedMembers(records, [...responses.refusals, ...(isLate ? responses.transientErrors : [])]) ?? []
      if (parking && pruned.length > n - q) return await parking.park(pruned, progress.takeUnsaved())
      // A queued run also waits for nodes that are offline, because no later run would do its work.
      const silent = isQueued && hasOperators ? withCode(responses.refusals, 'worker_silent') : []
      const waiting = [...waitingMembers(responses.transientErrors), ...silent]
      const isBlocked = isLate && waiting.length > n - q
      const unread = [...withCode(waiting, 'node_behind'), ...withCode(waiting, 'chain_unreachable')]
      const isOutdated = !isQueued && unread.length > n - q && atMs - run.dueMs > maxReadWaitMs(bundle.content, deps.catalogue)
      if (isOutdated || (withCode(waiting, 'node_behind').length > n - q && isSuperseded(deps, loaded, atMs))) {
        await endRun(deps, run, 'refused', whyReadOutdated(unread, committee), progress.takeUnsaved())
        return null
      }
      // A chain trigger does not fire again, so its run waits for lagging nodes until the members refuse the trigger as too old.
      const isBehind = withCode(waiting, 'chain_behind').length > n - q
      // Observations expire, so a queued run waits longer only while the members that have made none are a quorum.
      const canStartAnew = isQueued && observations.length <= n - q && atMs < run.dueMs + OLDEST_DUE_MS
      const mayPostpone = atMs < postponeUntilMs || isBehind || canStartAnew
      if (isBlocked && mayPostpone) return await progress.postpone(whyPostponed(waiting, committee))

      const endMs = isLate ? observationDeadlineOf(deps, loaded, askedMs, timesOf(observations)) : deadlineMs
      const isFinished = isBlocked || countPendingMembers(responses) === 0 || atMs >= endMs
      // Stored observations start no grace period: the other members were only just requested, and must get their time to respond.
      if (observations.length >= q && (isLate || responses.answers.length >= q)) quorumMs ??= atMs
      const graceMs = quorumMs === undefined ? Number.POSITIVE_INFINITY : quorumMs + gracePeriodMs - atMs
      if (isFinished || isAwaitingValues || (graceMs <= 0 && observations.length > evaluatedCount)) {
        evaluatedCount = observations.length
        const choice = chooseSet({ ...setInput, observations, nowMs: atMs, wrongClocks: wrongClocks(responses.answers) })
        const { result, gapMs } = choice
        if (result.ok) {
          // The wait for one value must leave the reports of the others enough time to reach their chains.
          const hasTime = !isFinished && atMs < result.agreement.nowMs + terms.validityMs / 2
          isAwaitingValues = hasTime && canComplete(result.agreement, countPendingMembers(responses), q)
          if (!isAwaitingValues) return await propose(result.agreement, gapMs)
        } else if (isFinished) {
          const canRecover = mayPostpone && waiting.length > 0 && result.shortfall.got + waiting.length >= q
          if (canRecover) return await progress.postpone(whyPostponed(waiting, committee))
          if (parking && pruned.length > 0) return await parking.park(pruned, progress.takeUnsaved())
          return await endWithoutAgreement(result.shortfall, choice, atMs)
        }
      }
      const nextSaveMs = await progress.show(atMs)
      if (nextSaveMs === null) return null
      const nextMs = Math.min(endMs, nextSaveMs, graceMs > 0 ? atMs + graceMs : Number.POSITIVE_INFINITY, atMs + MAX_WAIT_MS)
      await responses.changed(Math.max(1, nextMs - atMs))
    }
  } finally {
    responses.stop()
  }
}

const withCode = (failures: readonly MemberRefusal[], code: string): MemberRefusal[] => failures.filter(({ fault }) => fault.code === code)

/** Returns the members whose clock was too far from this engine’s when their response arrived. */
function wrongClocks(answers: readonly MemberResponse<MemberObservation>[]): Set<string> {
  const wrong = answers.filter(({ answer, atMs }) => Math.abs((answer.clockMs ?? atMs) - atMs) > MAX_SKEW_MS)
  return new Set(wrong.map(({ answer }) => answer.worker))
}

/** Records the members that an outage kept from responding, so that they do not count as late. */
const withExcusedMembers = (agreement: Agreement, waiting: readonly MemberRefusal[]): Agreement => ({
  ...agreement,
  left: [
    ...agreement.left,
    ...waiting.map(({ worker }) => ({ worker: worker.address, reason: 'It was waiting for an outage to end.', isExcused: true })),
  ],
})
