import { Fault } from '../../../bricks/kit'
import type { OwnerAct } from './act'
import { checkGeneration } from './check-generation'
import { firstText } from './first-text'
import { secondText } from './second-text'
import { thirdText } from './third-text'

/**
 * Returns the text that an owner signs, in the version that the act names. It has only printable ASCII and line breaks, and acts and texts
 * map one to one.
 * @throws {Fault} `act_unprintable`; `act_unfit` if the address in it is another owner’s, the act mixes generations, or its text cannot
 * show `catchUp` or `values`.
 */
export function actMessage(act: OwnerAct): string {
  checkGeneration(act)
  if (act.action === 'release') return secondText(act, act.text)
  if ('values' in act && (act.action !== 'run' || !act.text))
    throw new Fault('act_unfit', 'Only a run with text version 2 can have values.', {
      remedy: act.action === 'run' ? 'Add a text with version 2.' : 'Remove the values.',
    })
  if ('catchUp' in act && (act.action !== 'resume' || !act.text))
    throw new Fault('act_unfit', 'Only a resume with text version 2 can catch up.', {
      remedy: act.action === 'resume' ? 'Add a text with version 2.' : 'Remove catchUp.',
    })
  if ('unpaid' in act && act.slot < 0) throw new Fault('act_unfit', 'Only a call can be declared unpaid.', { remedy: 'Remove unpaid.' })
  if (act.action === 'transfer' || act.action === 'retry') return secondText(act, act.text)
  if (!act.text) return firstText(act)
  return act.text.version === 3 && 'terms' in act ? thirdText(act, act.text) : secondText(act, act.text)
}
