import type { Agreement, Shortfall } from '../../agree/agreement'
import { type Looking, missedRemedy, missedSources } from '../../observe/missed-sources'
import { eventDataSchemas, type NewRunEvent } from '../../record/events'
import { joinSentences, type Why } from '../runs/finish'
import { type Asked, commonReason, countLate, describeLate, slowRemedy } from './ask-members'

/** That members agree. */
export function reachedEvent({ setHash, nowMs, set, values, judgements, settled }: Agreement): NewRunEvent {
  const members = set.map(({ body }) => body.worker)
  const data = eventDataSchemas['agreement.reached'].parse({ setHash, nowMs, members, values, judgements, settled })
  return { type: 'agreement.reached', data }
}

/** That they do not. */
export const refusedEvent = ({ code, message, need, got, judgements }: Shortfall): NewRunEvent => ({
  type: 'agreement.refused',
  data: { code, message, need, got, judgements },
})

/** Why there is no agreement, and whether members that this machine did not hear in time could have made one. */
export function whyRefused(shortfall: Shortfall, asked: Asked<Looking>, f: number, isMachine: boolean): Why & { code: string } {
  const { code, need, got } = shortfall
  const missed = missedSources(
    asked.answers.map(({ answer }) => answer),
    f,
  )
  const message = joinSentences([shortfall.message, commonReason(asked, f), missed])
  const remedy = missed ? missedRemedy : remedyOf(shortfall)
  if (countLate(asked) === 0) return { reason: message, code, remedy }
  const reason = `${message} ${describeLate(asked, isMachine)}`
  return isMachine && got + countLate(asked) >= need ? { reason, code: 'machine_slow', remedy: slowRemedy } : { reason, code, remedy }
}

const remedyOf = ({ judgements }: Shortfall): string =>
  Object.keys(judgements).length === 0
    ? 'Look at why the members did not answer: their sources may be down or slow.'
    : 'See how far each member was off: a source may be wrong, or more members than f misbehave.'
