import { expect, test, vi } from 'vitest'
import * as load from '../../runs/load'
import * as state from '../../runs/state'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { hasStateToCarry, newestStateVersion } from './check-contracts'

test.each([
  ['simulated workers', SIMULATED_TERMS, false, 5, true],
  ['operators who start afresh', OPERATOR_TERMS, false, 0, false],
  ['operators who have yet to take over', { ...OPERATOR_TERMS, carriesState: true }, false, 5, true],
  ['operators who have taken over', { ...OPERATOR_TERMS, carriesState: true }, true, 5, false],
])('the newest state version of %s, and whether it is still to be carried', async (_, terms, hasOperators, version, mustCarry) => {
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ terms, deployment: {}, version: { n: 2 } })
  vi.spyOn(state, 'writerOf').mockResolvedValue({ hasOperators, stateOffset: 2 })
  const store = { state: async () => ({ version: 7 }), deployment: async () => ({}) }
  expect([await newestStateVersion({ store }, '0x01'), await hasStateToCarry({ store }, '0x01')]).toEqual([version, mustCarry])
})
