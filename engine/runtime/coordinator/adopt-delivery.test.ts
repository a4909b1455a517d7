import { expect, test, vi } from 'vitest'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import * as outcome from '../runs/outcome'
import * as policy from '../runs/policy'
import * as state from '../runs/state'
import { adoptDeliveries } from './adopt-delivery'
import * as queued from './queued-start'

test.each([
  ['has taken its slot', 'call_differs', true, ['call_differs']],
  ['has only failed', 'delivery_reverted', false, ['delivery_reverted', 'attestation_shortfall']],
])('whether an unsigned run stores its state if another call %s, and its failures', async (_, code, isStored, codes) => {
  const report = { slot: 0 }
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [report] })
  vi.spyOn(policy, 'policyOfRun').mockReturnValue(policyOf('interval counter call'))
  vi.spyOn(state, 'statesOf').mockReturnValue({ states: [{ version: 1 }] })
  vi.spyOn(queued, 'reportTimesOf').mockResolvedValue({})
  const store = {
    effects: async () => [{}],
    state: async () => ({ version: 0 }),
    attestations: async () => [{ slot: OUTCOME_SLOT }],
    hasNewerAttestation: async () => false,
  }
  const found = [{ type: 'settlement.failed', data: { slot: 0, code } }]
  const { states, events } = await adoptDeliveries(
    { store },
    { run: { prepared: { committee: { q: 1 } } } },
    [{ state: 'unsent', report }],
    found,
  )
  expect([states !== undefined, events.map(({ data }) => data.code)]).toEqual([isStored, codes])
})
