import { expect, test, vi } from 'vitest'
import * as carry from '../recovery/carry-state'
import * as catchUp from '../recovery/catch-up'
import * as policy from '../runs/policy'
import * as states from '../runs/state'
import { NODE_DOWN, OPERATOR_TERMS, resultOrCode } from '../testing/stand-ins.fixture'
import * as guard from './new-guard'
import { startingState } from './starting-state'

test.each([
  ['have a state of their own', 0, true, { stateVersion: 5 }],
  ['take over the state of simulated workers', 1, true, { stateVersion: 6 }],
  ['do not sign that state', 1, false, NODE_DOWN.code],
])('the state that a run starts from if its operators %s', async (_, carries, signs, start) => {
  let version = 5
  vi.spyOn(policy, 'policyOfVersion').mockReturnValue({ state: 'guard', writes: [] })
  vi.spyOn(catchUp, 'catchUpState').mockResolvedValue()
  vi.spyOn(guard, 'checkNewGuard').mockResolvedValue()
  vi.spyOn(states, 'writerOf').mockResolvedValue(null)
  vi.spyOn(carry, 'findPendingCarry').mockImplementation(async () => (version < 5 + carries ? {} : null))
  vi.spyOn(carry, 'carryState').mockImplementation(async () => (signs ? version++ : Promise.reject(NODE_DOWN)))
  const loaded = { run: { kind: 'schedule' }, deployment: {}, terms: OPERATOR_TERMS, version: { n: 1 } }
  expect(await resultOrCode(startingState({ store: { state: async () => ({ version }) } }, loaded, 'current'))).toEqual(start)
})
