import { backoffDelayMs, Fault } from '../../../bricks/kit'
import type { Clock } from '../../interfaces'
import type { WorkerFailure } from '../../protocol/agree/common-cause'
import type { WorkerCard } from '../../protocol/committee/committee'
import { createPause } from '../async/pause'

const INITIAL_BACKOFF_MS = 200
const MAX_BACKOFF_MS = 5_000

/** A member’s response and the time it arrived. */
export interface MemberResponse<Answer> {
  answer: Answer
  atMs: number
}

/** A member that failed, with its fault and the time of that failure. */
export interface MemberRefusal {
  worker: WorkerCard
  fault: Fault
  atMs: number
}

/** A live view of one request to all members: the responses and failures so far. */
export interface MemberResponses<Answer> {
  readonly answers: readonly MemberResponse<Answer>[]
  /** The members that failed with a non-retryable fault. */
  readonly refusals: readonly MemberRefusal[]
  /** The number of members with a request in flight. */
  readonly working: number
  /** The number of members that failed and are waiting for a retry. */
  readonly again: number
  /** The latest retryable fault of each member that has not responded since. */
  readonly transientErrors: readonly MemberRefusal[]
  /** Resolves when a member has responded or failed since the last call, or after `withinMs`. */
  changed(withinMs: number): Promise<void>
  /** Stops retrying. Requests in flight are not aborted. */
  stop(): void
}

/** Sends a request to all members concurrently, and retries transient failures with exponential backoff. A slow member delays no other. */
export function askMembers<Answer>(
  members: readonly WorkerCard[],
  clock: Clock,
  ask: (worker: WorkerCard) => Promise<Answer>,
): MemberResponses<Answer> {
  const answers: MemberResponse<Answer>[] = []
  const refusals: MemberRefusal[] = []
  const transientErrors = new Map<WorkerCard, MemberRefusal>()
  /** Each retry has its own signal, so that a request without failures needs none. */
  const backoffs = new Set<AbortController>()
  let isStopped = false
  let working = members.length
  let again = 0
  const pause = createPause(clock)

  async function requestWithRetry(worker: WorkerCard) {
    for (let retries = 0; ; retries++) {
      try {
        answers.push({ answer: await ask(worker), atMs: clock.nowMs() })
        transientErrors.delete(worker)
        return
      } catch (error) {
        const fault = Fault.from(error)
        const failure = { worker, fault, atMs: clock.nowMs() }
        transientErrors.set(worker, failure)
        if (!fault.retry) {
          transientErrors.delete(worker)
          refusals.push(failure)
          return
        }
      }
      working--
      again++
      pause.end()
      const backoff = new AbortController()
      backoffs.add(backoff)
      if (!isStopped) await clock.sleep(backoffDelayMs(retries, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS), { signal: backoff.signal })
      backoffs.delete(backoff)
      again--
      working++
      if (isStopped) return
    }
  }
  for (const worker of members)
    void requestWithRetry(worker).finally(() => {
      working--
      pause.end()
    })

  return {
    answers,
    refusals,
    get working() {
      return working
    },
    get again() {
      return again
    },
    get transientErrors() {
      return [...transientErrors.values()]
    },
    changed: pause.take,
    stop() {
      isStopped = true
      for (const backoff of backoffs) backoff.abort()
    },
  }
}

/** Counts of the members that may still respond. */
export type PendingMembers = Pick<MemberResponses<unknown>, 'working' | 'again'>

/** Returns the number of members that may still respond. */
export const countPendingMembers = ({ working, again }: PendingMembers): number => working + again

/** Describes the members that have not responded. `isHostOverloaded` means that this machine, not a data source, caused the delay. */
export function describePendingMembers({ working, again }: PendingMembers, isHostOverloaded: boolean): string {
  const parts = [
    ...(working > 0 ? [`${working} had not finished`] : []),
    ...(again > 0 ? [`${again} failed and ${again === 1 ? 'was' : 'were'} retried`] : []),
  ]
  const summary = `Of the others, ${parts.join(', ')}.`
  return isHostOverloaded ? `This machine was too slow, not the sources. ${summary}` : summary
}

/** Returns one list of failures for each member that refused or is being retried. A silent member has no error to report. */
export const memberFailures = ({
  refusals,
  transientErrors,
}: Pick<MemberResponses<unknown>, 'refusals' | 'transientErrors'>): WorkerFailure[][] =>
  [...refusals, ...transientErrors].filter(({ fault }) => fault.code !== 'worker_silent').map(({ fault }) => [{ fault }])

/** Names the operators whose nodes did not respond. Returns an empty text if there are none. */
export function describeAbsentOperators({
  refusals,
  transientErrors,
}: Pick<MemberResponses<unknown>, 'refusals' | 'transientErrors'>): string {
  const names = [...refusals, ...transientErrors].flatMap(({ worker, fault }) =>
    fault.code === 'worker_silent' ? (worker.operator ?? []) : [],
  )
  return names.length === 0 ? '' : `${nodesOf(names)} did not respond.`
}

/**
 * Names the operators whose nodes refused, are being retried, or are among `withoutValue`. It quotes no fault, because one node alone could
 * choose that text. Returns an empty text if there are none.
 */
export function describeFailedOperators(
  { refusals, transientErrors }: Pick<MemberResponses<unknown>, 'refusals' | 'transientErrors'>,
  withoutValue: readonly WorkerCard[] = [],
): string {
  const refusing = [...refusals, ...transientErrors].flatMap(({ worker, fault }) => (fault.code === 'worker_silent' ? [] : worker))
  const names = [...refusing, ...withoutValue].flatMap(({ operator }) => operator ?? [])
  return names.length === 0 ? '' : `${nodesOf(names)} reported an error.`
}

const nodesOf = (names: readonly string[]): string =>
  `The ${names.length === 1 ? 'node' : 'nodes'} of ${new Intl.ListFormat('en-GB').format(names.toSorted())}`

/** The remedy shown when too few operators responded. */
export const OPERATOR_REMEDY = 'Ask those operators to check “phat node status”. If one has left, replace it while a quorum still runs.'

/** The remedy shown with the `machine_slow` code. */
export const slowRemedy =
  'Reduce this machine’s load: run fewer workflows, run them less often, use smaller committees, or stop other programs.'
