import { expect, test } from 'vitest'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { signedVersionOf } from './check-contracts'

test.each([
  ['simulated workers', SIMULATED_TERMS, false, false, 5],
  ['operators who start afresh', OPERATOR_TERMS, false, false, 0],
  ['operators who have yet to take over', OPERATOR_TERMS, false, true, 5],
  ['operators who have taken over', OPERATOR_TERMS, true, false, 5],
])('the newest state version of %s', (_, terms, hasOperators, isCarried, version) => {
  expect(signedVersionOf(7, { hasOperators, stateOffset: 2 }, terms, isCarried)).toBe(version)
})
