import type { Migrate } from '../kit/definition/migration'
import { couldBeSeconds, describeBothUnits } from '../kit/time/unix-seconds'

const BLOCK_TIME = 'After a chain trigger, “at” is the time of the previous block instead of the previous run.'
const TYPED_DEFAULT = 'Its default is read by the type of its input, so it may be a date, a hex number, or 1 for true.'

export const migrate: Migrate = ({ version, settings, inputs, isWired, isChainTriggered }) => {
  // Versions 1 and 2 read every default of a time as Unix ms.
  const number = Number(settings.otherwise ?? '')
  if (settings.atFirst === 'default' && inputs.value?.kind === 'time' && couldBeSeconds(number))
    return { verdict: 'reinterpreted', change: `Its default ${number} ${describeBothUnits(number)}, and must now be a date.`, settings }
  // Every default that they accepted for a known type keeps its value.
  if (settings.atFirst === 'default' && !inputs.value) return { verdict: 'corrected', change: TYPED_DEFAULT, settings }
  const hasOtherTime = version === 1 && isChainTriggered !== false && isWired('at')
  return hasOtherTime ? { verdict: 'corrected', change: BLOCK_TIME, settings } : { verdict: 'same', settings }
}
