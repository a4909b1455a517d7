import { expect, test } from 'vitest'
import { committeeOf } from './public-committee'

const POLKADOT = `polkadot:${'cd'.repeat(16)}`
const address = `0x${'aa'.repeat(20)}` as const

/** Version 1 had simulated workers, and versions 2 and 3 have one operator. */
const facts = {
  committee: { n: 1, q: 1 },
  operators: [{ address, name: 'Ada', isKnown: true, isOnline: true, seenMs: 1 }],
  handovers: [],
  substrateTargets: [{ chain: POLKADOT }],
  signers: new Map([1, 2, 3].map((n) => [n, n === 1 ? [] : [address]])),
  accounts: [],
}

test.each([
  [0, false],
  [1, true],
  [2, false],
])('a Substrate account at version %i has a pending handover: %s', (version, isHandoverPending) =>
  expect(committeeOf({ ...facts, accounts: [{ chain: POLKADOT, version }] })).toMatchObject({ isHandoverPending }),
)

test.each([
  ['current', false],
  ['pending', true],
  ['unknown', null],
] as const)('an EVM signer set that is %s has a pending handover: %s', (state, isHandoverPending) =>
  expect(committeeOf({ ...facts, handovers: [{ chain: 'eip155:1', chainName: 'A', state }] })).toMatchObject({ isHandoverPending }),
)
