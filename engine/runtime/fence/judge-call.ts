import type { Hex } from 'viem'
import { describeTimeOfCall, type UnknownCall } from '../../protocol/health/fence'
import { type Fence, letsCopiedIdsPass } from './read-fence'
import { ANY_SLOT } from './record-calls'

/** A sender’s message counts as a possible repeat for this long after the owner has resumed calls. */
export const REPEAT_WINDOW_MS = 7 * 86_400_000

/** What decides whether a call may be made. */
export interface CallFacts {
  fence: Pick<Fence, 'state' | 'isSearched' | 'hasUnreadable' | 'hasOtherIds'>
  /** `isKeyed`: the chain checks its ids. `hasCopiedIds`: they also come unchanged from its source, and so are the same after a restore. */
  call: { run: Hex; slot: number; receiver: string; work: Hex; summary: string; isKeyed: boolean; hasCopiedIds: boolean }
  /** The unknown calls on the call’s chain that have its work, its run’s id, or one of `attemptIds`. */
  unknown: readonly UnknownCall[]
  /** The ids of the call’s retries, and of the other attempts at its event. */
  attemptIds: readonly Hex[]
  /** The slots of the run’s other calls to the same receiver. */
  siblingSlots: readonly number[]
  /** `queued`: the run’s id names its message or event. `form`: the owner has signed the call’s values, and no state affects them. */
  origin: 'queued' | 'retry' | 'form' | 'stateful_form' | 'other'
  /** What can bring lost work again under a new run id: a source behind state that has forgotten it, or a sender that repeats it. */
  repeatedBy: 'state' | 'sender' | null
  nowMs: number
  /** Until when the chain has been searched for redeliveries, if that is earlier than `nowMs`. */
  searchedUntilMs?: number | undefined
  validityMs: number
}

/** Why a call is not made. */
export interface CallHold {
  code: 'calls_held' | 'call_repeats'
  message: string
  remedy: string
}

/** Decides whether a call is made, and which unknown calls its run accounts for. */
export function judgeCall(facts: CallFacts): { hold?: CallHold; matches: UnknownCall[] } {
  const { fence, call, unknown, origin } = facts
  const hasWorkId = origin === 'queued' || origin === 'retry'
  const own = unknown.find(({ runId, slot }) => runId === call.run && slot === call.slot)
  // The anchor ignores a second report in a slot. The run then stores its state, and its delivery is compared like any other.
  if (own?.delivered && (hasWorkId || own.work === call.work)) return { matches: own.work === call.work ? [own] : [] }
  const earlier = unknown.find((one) => one.delivered && !call.isKeyed && isEarlierAttempt(one, facts))
  if (earlier && (hasWorkId || earlier.work === call.work)) return { hold: repeats(facts, earlier), matches: [earlier] }
  const taken = earlier ?? (own?.work === call.work ? undefined : own)
  if (taken) return { hold: idTaken(facts, taken), matches: [] }

  const twins = call.isKeyed ? [] : unknown.filter((one) => one !== own && isTwin(one, facts))
  const [twin] = twins
  const isNewForm = origin === 'form' && fence.isSearched && !fence.hasUnreadable && !twin
  const isGuardedByChain = call.hasCopiedIds && letsCopiedIdsPass(fence)
  if (fence.state !== 'down' && !isNewForm && !isGuardedByChain) return { hold: held(facts, twin), matches: [] }
  const repeated = twins.filter((one) => canComeAgain(one, facts))
  const first = repeated.find(({ matchedBy }) => matchedBy === call.run) ?? repeated[0]
  // A source shows one piece of work at a time, whereas a sender repeats each of its messages.
  return first ? { hold: repeats(facts, first), matches: origin !== 'other' ? [first] : repeated } : { matches: own ? [own] : [] }
}

/** Whether an unknown call belongs to this run’s work, although the chain would accept this run’s report too. */
function isEarlierAttempt({ runId, slot, receiver }: UnknownCall, { call, attemptIds, siblingSlots }: CallFacts): boolean {
  if (slot !== ANY_SLOT && (receiver !== call.receiver || siblingSlots.includes(slot))) return false
  return runId === call.run ? slot !== call.slot : attemptIds.includes(runId)
}

/** Whether an unknown call does the same as this one. One that has reverted counts until the chain is searched up to its expiry. */
function isTwin({ work, status, matchedBy, delivered, timeMs }: UnknownCall, facts: CallFacts): boolean {
  const { call, nowMs, searchedUntilMs = nowMs, validityMs } = facts
  const mayBeDelivered = delivered || searchedUntilMs <= timeMs + validityMs
  return work === call.work && (status !== 'matched' || matchedBy === call.run) && mayBeDelivered
}

function canComeAgain({ status, updatedMs }: UnknownCall, { origin, repeatedBy, nowMs }: CallFacts): boolean {
  // Nodes have returned a state that knows their calls.
  if (repeatedBy === 'state') return status !== 'recalled'
  // The owner has been shown no list of recalled calls, and may enter one again.
  const isEnteredAgain = status === 'recalled' && (origin === 'form' || origin === 'stateful_form')
  return (repeatedBy === 'sender' || isEnteredAgain) && nowMs <= updatedMs + REPEAT_WINDOW_MS
}

function held({ call, fence }: CallFacts, twin: UnknownCall | undefined): CallHold {
  const cause = fence.state === 'up' ? 'the deployment’s calls are on hold' : 'the chain had not been searched for earlier calls yet'
  return {
    code: 'calls_held',
    message: `The call “${call.summary}” was not made, because ${cause}.${twin ? ` The same call was sent ${describeTimeOfCall(twin)}.` : ''}`,
    remedy: 'Look at the deployment’s open items, and resume calls there.',
  }
}

const idTaken = ({ call }: CallFacts, other: UnknownCall): CallHold => ({
  code: 'calls_held',
  message: `The call “${call.summary}” was not made, because the chain has another with this run’s id: “${other.summary}” ${describeTimeOfCall(other)}.`,
  remedy: 'If the work is still missing, have a new run do it.',
})

const repeats = ({ call }: CallFacts, other: UnknownCall): CallHold => ({
  code: 'call_repeats',
  message: `The call “${call.summary}” was not made, because it seems to repeat the one ${describeTimeOfCall(other)}${other.delivered ? '' : ', which reverted, but which anyone can redeliver until it expires'}.`,
  remedy: 'Check its receiver. If the work is done, dismiss this item. Otherwise, have it submitted as new work.',
})
