import { expect, test, vi } from 'vitest'
import * as load from '../runs/load'
import * as policy from '../runs/policy'
import * as state from '../runs/state'
import { resultOrCode, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import * as carry from './carry-state'
import * as catchUp from './catch-up'
import { sendCopy } from './send-copy'
import * as watermark from './watermark'

test.each([
  ['nothing is in progress', {}, undefined, 1],
  ['an earlier version’s run is in progress', { runs: [{ version: 1, endedMs: null }] }, 'copy_incomplete', 0],
  ['their last call is undelivered', { undelivered: '0x02' }, 'copy_incomplete', 0],
  ['the nodes turn out to have a newer state', { hasNewerState: true }, undefined, 0],
])('whether a copy carries the state of simulated workers if %s', async (_, { runs = [], undelivered, hasNewerState }, code, carried) => {
  const signedAct = { act: { nonce: 1 } }
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ deployment: { id: '0x01' }, version: { n: 2, signedAct }, terms: SIMULATED_TERMS })
  vi.spyOn(policy, 'policyOfVersion').mockReturnValue({ state: 'counter' })
  vi.spyOn(state, 'writerOf').mockResolvedValue(null)
  vi.spyOn(watermark, 'watermarkOfTask').mockResolvedValue({})
  const pending = vi.spyOn(carry, 'findPendingCarry').mockResolvedValue({})
  vi.spyOn(catchUp, 'catchUpState').mockImplementation(async () => hasNewerState && pending.mockResolvedValue(null))
  const carryState = vi.spyOn(carry, 'carryState').mockImplementation(async () => pending.mockResolvedValue(null))
  const store = {
    newestAct: async () => signedAct,
    deployment: async () => ({}),
    state: async () => ({ version: 0 }),
    runs: async () => runs,
    lastUndeliveredRun: async () => undelivered,
  }
  const nodes = { recall: async () => ({ deployments: [{ deployment: { id: '0x01' }, signedAct, newestAct: signedAct }] }) }
  expect(await resultOrCode(sendCopy({ store, nodes }, '0x01', { features: [] }))).toBe(code)
  expect(carryState).toHaveBeenCalledTimes(carried)
})
