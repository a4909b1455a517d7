import { readFileSync } from 'node:fs'
import { u32, u64 } from '@polkadot-api/substrate-bindings'
import type { Consensus } from './build-block'
import { concat, storageKey, withLength } from './runtime/bytes'

const SPEC = new URL('../../../../e2e/relay-chain/node_modules/@substrate/connect/dist/connector/specs/rococo_v2_1.json', import.meta.url)
const SLOT_MS = 6_000
const SECONDARY_PLAIN = 2

/** Returns the raw chain spec of the relay chain Rococo 9140, which has no NFT pallet. */
export function readRelaySpec(): string {
  try {
    return readFileSync(SPEC, 'utf8')
  } catch (cause) {
    throw new Error('This test needs a relay chain’s runtime. Install it with: npm ci --prefix e2e/relay-chain', { cause })
  }
}

/** BABE, on a relay chain that has no parachains. */
export const babe: Consensus = (_runtime, storage, timeMs) => {
  // The runtime finalizes only a block that is marked as having its parachains’ inherent.
  storage.set(storageKey('ParaInherent', 'Included'), '0x')
  const slot = u64.enc(BigInt(Math.floor(timeMs / SLOT_MS)))
  return concat(Buffer.from('BABE'), withLength(concat([SECONDARY_PLAIN], u32.enc(0), slot)))
}
