import { Fault } from '../../../../bricks/kit'
import { takeOutKeys } from './keys'

const LONGEST = 1000

/** The sentence on one line and without its keys. @throws {Fault} `bad_input` when it is too long for one. */
export function clean(typed: string): ReturnType<typeof takeOutKeys> {
  if (typed.length > LONGEST)
    throw new Fault('bad_input', `The sentence has ${typed.length} characters, and ${LONGEST} are the most.`, {
      remedy: 'Say what is watched, when, and what happens then.',
    })
  const plain = typed
    .toWellFormed()
    .normalize('NFC')
    .replace(/[℃℉！-～]/g, (sign) => sign.normalize('NFKC'))
  return takeOutKeys(
    plain
      .replace(/\p{Cf}/gu, '')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .replaceAll('!=', '≠')
      .trim(),
  )
}
