import type { OwnerAct } from './act'
import { checkGeneration } from './check-generation'
import { firstText } from './first-text'
import { secondText } from './second-text'
import { thirdText } from './third-text'

/**
 * Returns the text that an owner signs, in the version that the act names. It has only printable ASCII and line breaks, and acts and texts
 * map one to one.
 * @throws {Fault} `act_unprintable`; `act_unfit` if the address in it is another owner’s, or the act mixes generations.
 */
export function actMessage(act: OwnerAct): string {
  checkGeneration(act)
  if (act.action === 'transfer' || act.action === 'retry') return secondText(act, act.text)
  if (!act.text) return firstText(act)
  return act.text.version === 3 && 'terms' in act ? thirdText(act, act.text) : secondText(act, act.text)
}
