import { expect, test } from 'vitest'
import { SLOT_TAKEN_CODES } from '@/engine/protocol/record/failed-deliveries'
import { describeCall } from './open-items'

const call = { slot: 0, chain: 'eip155:1', observedAtMs: 1, validUntilMs: 2, bundleText: null }

test('only a call whose slot was taken needs a declaration', () => {
  const codes = [null, 'expired', ...SLOT_TAKEN_CODES]
  expect(codes.filter((code) => describeCall({ ...call, code }).needsDeclaration)).toEqual(SLOT_TAKEN_CODES)
})
