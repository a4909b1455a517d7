// Release 0.5.0 stored no payments for a failed report, and kept what its Safe lacked only in the item’s remedy. That stored text never
// changes. It is the only sentence about payments that is parsed, and only for an item that no payment points to.

import type { Hex } from 'viem'
import { lowerHex } from '../../../bricks/kit/safe/payload'

const RELEASED_REMEDY =
  /^The Safe needs (.{1,200}?) more\. Send that to (0x[0-9a-f]{40})\.(?: It must hold [\d.]+ of (?:the chain’s coin|the token 0x[0-9a-f]{40})\.)?/i

/** Reads the amount, with its unit, the Safe and the further advice from such a remedy. Returns undefined for any other. */
export function readReleasedShortfall(remedy: string): { amount: string; safe: Hex; advice: string } | undefined {
  const [sentences = '', amount, safe] = RELEASED_REMEDY.exec(remedy) ?? []
  return amount && safe ? { amount, safe: lowerHex(safe), advice: remedy.slice(sentences.length).trim() } : undefined
}
