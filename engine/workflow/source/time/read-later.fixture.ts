import { Fault } from '../../../../bricks/kit'
import { openConfirmed } from '../../../../bricks/kit/confirmed/open-text'
import { readConfirmed } from '../../../../bricks/kit/confirmed/read-confirmed'
import type { SourceChoices } from '../choices'
import { proposeSource } from '../confirm-source'

const textOf = (body: unknown): string => (typeof body === 'string' ? body : JSON.stringify(body))

/** Proposes how to read a response. `read` gives the value of a later response as a run reads it, or the message of its fault. */
export function confirmAt(at: string, body: unknown, choices: SourceChoices = {}) {
  const proposal = proposeSource(textOf(body), choices, { nowMs: Date.parse(at) })
  function reading(later: unknown, now: string | number = at) {
    const { confirmed, response, fault, questions } = proposal
    if (!confirmed || !response || fault || questions[0]) throw new Error(fault?.message ?? questions[0]?.text)
    return readConfirmed(
      openConfirmed(textOf(later), response.format, confirmed),
      confirmed,
      typeof now === 'number' ? now : Date.parse(now),
    )
  }
  function read(later: unknown = body, now?: string | number) {
    try {
      return reading(later, now).value
    } catch (error) {
      if (error instanceof Fault) return error.message
      throw error
    }
  }
  return { ...proposal, read, reading }
}
