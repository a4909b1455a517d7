import type { Agreement, Shortfall } from '../../agree/agreement'
import { type Looking, missedRemedy, missedSources } from '../../observe/missed-sources'
import { eventDataSchemas, type NewRunEvent } from '../../record/events'
import { type EndReason, joinSentences } from '../runs/finish'
import { commonReason, countPendingMembers, describePendingMembers, type MemberResponses, slowRemedy } from './ask-members'

/** Builds the `agreement.reached` run event. */
export function agreementReachedEvent({ setHash, nowMs, set, values, judgements, settled }: Agreement): NewRunEvent {
  const members = set.map(({ body }) => body.worker)
  const data = eventDataSchemas['agreement.reached'].parse({ setHash, nowMs, members, values, judgements, settled })
  return { type: 'agreement.reached', data }
}

/** Builds the `agreement.refused` run event. */
export const agreementRefusedEvent = ({ code, message, need, got, judgements }: Shortfall): NewRunEvent => ({
  type: 'agreement.refused',
  data: { code, message, need, got, judgements },
})

/**
 * Explains why the members reached no agreement. The code is `machine_slow` if this machine was the bottleneck (`isMachine`) and the
 * members that responded too late could have completed the quorum.
 */
export function whyRefused(
  shortfall: Shortfall,
  asked: MemberResponses<Looking>,
  f: number,
  isMachine: boolean,
): EndReason & { code: string } {
  const { code, need, got } = shortfall
  const missed = missedSources(
    asked.answers.map(({ answer }) => answer),
    f,
  )
  const message = joinSentences([shortfall.message, commonReason(asked, f), missed])
  const remedy = missed ? missedRemedy : remedyOf(shortfall)
  if (countPendingMembers(asked) === 0) return { reason: message, code, remedy }
  const reason = `${message} ${describePendingMembers(asked, isMachine)}`
  return isMachine && got + countPendingMembers(asked) >= need
    ? { reason, code: 'machine_slow', remedy: slowRemedy }
    : { reason, code, remedy }
}

const remedyOf = ({ judgements }: Shortfall): string =>
  Object.keys(judgements).length === 0
    ? 'Look at why the members did not answer: their sources may be down or slow.'
    : 'See how far each member was off: a source may be wrong, or more members than f misbehave.'
