// An open item stores only texts, so its remedy begins with the missing amount in a fixed form, which pages and messages read back.

import { type Hex, zeroAddress } from 'viem'
import { lowerHex } from '../../../../bricks/kit/safe/payload'

/** The balance of an asset with which a Safe can make the payments, in whole units. A page compares it with the current balance. */
interface NeededBalance {
  asset: Hex
  amount: string
}

export const SHORTFALL_PREFIX = 'The Safe needs '

/** The remedy for payments that a Safe cannot cover. `amount` has its unit, as in “0.2 ETH”. */
export function shortfallRemedy(amount: string, safe: Hex, needed?: NeededBalance): string {
  const asset = needed?.asset === zeroAddress ? 'the chain’s coin' : `the token ${needed?.asset}`
  return `${SHORTFALL_PREFIX}${amount} more. Send that to ${safe}.${needed ? ` It must hold ${needed.amount} of ${asset}.` : ''}`
}

const NEEDED = /^ It must hold (\d+(?:\.\d+)?) of (?:the chain’s coin|the token (0x[0-9a-f]{40}))\./

/** Splits such a remedy into the needed balance, if it names one, and the advice after it. */
export function splitShortfall(remedy: string): { needed: NeededBalance | undefined; advice: string } {
  const rest = remedy.slice(readShortfall(remedy)?.sentence.length)
  const [sentence = '', amount, token = zeroAddress] = NEEDED.exec(rest) ?? []
  return { needed: amount === undefined ? undefined : { asset: lowerHex(token), amount }, advice: rest.slice(sentence.length).trim() }
}

/** Reads the cost of a held row from its reason, in whole units. Its remedy has only the total of the rows that were held with it. */
export function readRowCost(reason: string): string | undefined {
  // The row’s id comes first, and may contain any text.
  const [, message = '', ...others] = reason.split('”: ')
  return others.length > 0 ? undefined : /^It needs (\d+(?:\.\d+)?), and the Safe has /.exec(message)?.[1]
}

/** Reads the start of such a remedy. Returns undefined for any other. */
export function readShortfall(remedy: string): { sentence: string; amount: string; safe: string } | undefined {
  const [sentence, amount, safe] = /^The Safe needs (.{1,200}?) more\. Send that to (0x[0-9a-f]{40})\./i.exec(remedy) ?? []
  return sentence && amount && safe ? { sentence, amount, safe } : undefined
}

/** Describes a report’s item that waits for a Safe’s funds, or returns undefined. */
export function shortfallOfItem({ chain, remedy }: { chain: string | null; remedy: string }) {
  const found = readShortfall(remedy)
  return found && chain ? { amount: found.amount, safe: found.safe, chain, isPolled: false } : undefined
}
