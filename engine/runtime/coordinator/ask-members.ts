import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { WorkerCard } from '../../committee/committee'
import { createPause } from '../async/pause'

const firstDelayMs = 200
const longestDelayMs = 5_000

/** An answer, and when it came. */
export interface Answered<Answer> {
  answer: Answer
  atMs: number
}

/** A member that gives no answer, and when it said so. */
export interface MemberRefusal {
  worker: WorkerCard
  fault: Fault
  atMs: number
}

/** What members have said so far. */
export interface Asked<Answer> {
  readonly answers: readonly Answered<Answer>[]
  readonly refusals: readonly MemberRefusal[]
  /** Asked and at work. */
  readonly working: number
  /** Failed, and about to be asked again. */
  readonly again: number
  /** What those met last who have failed and not answered since. */
  readonly troubles: readonly Fault[]
  /** Resolves once there is an answer or refusal since the last call, or after a time. */
  changed(withinMs: number): Promise<void>
  /** Asks nobody again. */
  stop(): void
}

/** Asks members side by side, each again after a failure that passes. Who answers late holds up nobody else. */
export function askMembers<Answer>(
  members: readonly WorkerCard[],
  nowMs: () => number,
  ask: (worker: WorkerCard) => Promise<Answer>,
): Asked<Answer> {
  const answers: Answered<Answer>[] = []
  const refusals: MemberRefusal[] = []
  const troubles = new Map<WorkerCard, Fault>()
  const stopping = new AbortController()
  setMaxListeners(members.length, stopping.signal)
  let working = members.length
  let again = 0
  const pause = createPause()

  async function one(worker: WorkerCard) {
    for (let delayMs = firstDelayMs; ; delayMs = Math.min(2 * delayMs, longestDelayMs)) {
      try {
        answers.push({ answer: await ask(worker), atMs: nowMs() })
        troubles.delete(worker)
        return
      } catch (error) {
        const fault = Fault.from(error)
        troubles.set(worker, fault)
        if (!fault.retry) {
          troubles.delete(worker)
          refusals.push({ worker, fault, atMs: nowMs() })
          return
        }
      }
      working--
      again++
      pause.end()
      await sleep(delayMs, undefined, { signal: stopping.signal, ref: false }).catch(() => {})
      again--
      working++
      if (stopping.signal.aborted) return
    }
  }
  for (const worker of members)
    void one(worker).finally(() => {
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
    get troubles() {
      return [...troubles.values()]
    },
    changed: pause.take,
    stop: () => stopping.abort(),
  }
}

/** Members that may still answer. */
export type Late = Pick<Asked<unknown>, 'working' | 'again'>

/** How many may still answer. */
export const countLate = ({ working, again }: Late): number => working + again

/** Says what kept the members that are missing. `isMachine`: they had longer than their sources may take. */
export function describeLate({ working, again }: Late, isMachine: boolean): string {
  const parts = [
    ...(working > 0 ? [`${working} had not finished`] : []),
    ...(again > 0 ? [`${again} failed and ${again === 1 ? 'was' : 'were'} asked again`] : []),
  ]
  const said = `Of the others, ${parts.join(', ')}.`
  return isMachine ? `This machine was too slow, not the sources. ${said}` : said
}

/** What more than `f` members gave as their reason, so that one of them at least means it; empty when there is no such reason. */
export function commonReason({ refusals, troubles }: Pick<Asked<unknown>, 'refusals' | 'troubles'>, f: number): string {
  const faults = [...refusals.map(({ fault }) => fault), ...troubles]
  const messages = faults.filter(({ code }) => code !== 'worker_silent').map(({ message }) => message)
  return messages.find((message) => messages.filter((other) => other === message).length > f) ?? ''
}

/** What helps when the machine is too slow. */
export const slowRemedy = 'Give this machine less to do at once: fewer or rarer workflows, smaller committees, fewer other programs.'
