// Releases up to 0.5.0 stored no payments. The key of their item for a failed report or run lists the first ten bytes of each unpaid id’s
// hash, or for a message, of a hash of the id and its calls. No row can be made from that, so an item whose run cannot be replayed
// stays until a run lists all its ids.

import { concatHex, type Hex, keccak256 } from 'viem'
import type { PaymentRequest } from './payment'

const tokenOf = (hash: Hex): string => hash.slice(2, 22)

/** Returns those of a job’s `openKeys` that a release has stored, and whose payments are all among `requests`. */
export function coveredReleasedKeys(jobKey: string, openKeys: readonly string[], requests: readonly PaymentRequest[]): string[] {
  const released = openKeys.flatMap((key) => {
    const [kind, tokens = ''] = key.slice(jobKey.length + 1).split('/')
    const listsIds = kind === 'items' || (kind === 'fault' && tokens !== '')
    return listsIds ? [{ key, tokens: tokens.split(',').filter(Boolean) }] : []
  })
  if (released.length === 0) return []
  const hashes = requests.flatMap(({ key, callsHash }) => (callsHash === null ? [key] : [key, keccak256(concatHex([key, callsHash]))]))
  const covered = new Set(hashes.map(tokenOf))
  return released.flatMap(({ key, tokens }) => (tokens.every((token) => covered.has(token)) ? key : []))
}
