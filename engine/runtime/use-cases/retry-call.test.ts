import { expect, test, vi } from 'vitest'
import * as signers from '../../protocol/attest/check-retry'
import * as retry from '../../protocol/attest/retry'
import { UNPAID_CALLS } from '../../protocol/deploy/features'
import * as messages from '../../protocol/deploy/message'
import * as recovered from '../recovery/calls/recovered-retry'
import * as origins from '../runs/call-origin'
import * as load from '../runs/load'
import * as lost from '../runs/lost-call'
import * as runs from '../runs/new-run'
import * as presence from '../runs/node-presence'
import * as outcomes from '../runs/outcome'
import * as policy from '../runs/policy'
import * as readers from '../runs/target-reader'
import * as targets from '../runs/targets'
import * as proofs from '../signer-sets/state-proof'
import { idOf, nodesWith, OPERATOR_TERMS, resultOrCode, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import * as admission from './admit-act'
import * as events from './checks/plan-event-retry'
import * as late from './checks/plan-late-run'
import { planRetry, retryCall } from './retry-call'
import * as starts from './version-start'

const failed = (slot) => [{ type: 'settlement.failed', data: { slot, code: 'call_differs' } }]

test.each([
  ['a lost call', {}, { unpaid: false, isSlotTaken: false }],
  ['a call whose slot is taken', { events: failed(0) }, { unpaid: false, isSlotTaken: true }],
  ['a call beside such a slot', { events: failed(1) }, { unpaid: false, isSlotTaken: false }],
  ['a call that is declared unpaid', { unpaid: true }, { unpaid: true, isSlotTaken: false }],
  ['such a call with three nodes that can sign it', { unpaid: true, nodes: 3 }, { unpaid: true, isSlotTaken: false }],
  ['such a call with two', { unpaid: true, nodes: 2 }, expect.stringContaining('Too few')],
  ['a lost call with older nodes', { nodes: 2 }, { unpaid: false, isSlotTaken: false }],
  ['a latest value', { isLatestValue: true }, { unpaid: false, isSlotTaken: false }],
  ['a latest value whose later runs were deleted', { isLatestValue: true, isDeleted: true }, expect.stringContaining('Retention')],
  ['a payment whose later runs were deleted', { isDeleted: true }, { unpaid: false, isSlotTaken: false }],
])(
  'how the chain is asked about %s, or why it is not signed again',
  async (_, { events = [], unpaid, nodes, isLatestValue, isDeleted }, expected) => {
    vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle: {}, deployment: {}, terms: nodes ? OPERATOR_TERMS : SIMULATED_TERMS })
    vi.spyOn(recovered, 'recoveredRetryInput').mockResolvedValue({ chain: 'eip155:1', report: { slot: 0 } })
    vi.spyOn(targets, 'resolveTargets').mockReturnValue({})
    vi.spyOn(retry, 'requireRetryTarget').mockReturnValue({})
    vi.spyOn(signers, 'signersOfReport').mockReturnValue([])
    vi.spyOn(signers, 'explainUntrustedSigners').mockReturnValue(undefined)
    vi.spyOn(policy, 'policyOfVersion').mockReturnValue({ state: 'none' })
    vi.spyOn(presence, 'availableSupport').mockResolvedValue('current')
    vi.spyOn(origins, 'originOfCall').mockResolvedValue({ isLatestValue })
    vi.spyOn(origins, 'hasNewerCall').mockResolvedValue(false)
    vi.spyOn(readers, 'targetReaderOf').mockReturnValue({})
    const isLost = vi.spyOn(lost, 'isLost').mockResolvedValue(true)
    const store = {
      ...nodesWith(UNPAID_CALLS, nodes),
      run: async () => ({ triggerKey: 'webhook:1' }),
      events: async () => events,
      hasDeletedRunAfter: async () => isDeleted,
    }
    const planned = planRetry(
      { store, chains: new Map() },
      { id: idOf(2), status: 'running' },
      { action: 'retry', run: idOf(1), slot: 0, unpaid },
    )
    expect(await planned.then(() => isLost.mock.lastCall[2]).catch(({ message }) => message)).toEqual(expected)
  },
)

const PAYDAY = { paydayMs: 0 }

test.each([
  ['an event joins the ordered queue', {}, {}, { triggerKey: 'event', queue: 'ordered' }],
  ['a payday of a workflow with state runs alone', PAYDAY, { exclusive: true }, { triggerKey: 'payday', exclusive: true }],
  ['a payday of another workflow need not', PAYDAY, {}, { triggerKey: 'payday', exclusive: false }],
  ['an event is planned again after an upgrade', {}, { results: ['stale', 'created'] }, { triggerKey: 'event', queue: 'ordered' }],
  ['an event is refused if its act was used', {}, { results: ['replayed'] }, 'act_replayed'],
  ['a payday waits for a run that is under way', PAYDAY, { results: ['busy'] }, 'run_under_way'],
  ['a payday is refused if its item has closed', PAYDAY, { results: ['busy'], closedAs: 'retried' }, 'retry_refused'],
  ['an event never waits for another run', {}, { results: ['busy'] }, 'retry_refused'],
])('the retry of %s', async (_, fields, { exclusive = false, results = ['created'], closedAs = null }, expected) => {
  vi.spyOn(admission, 'requireAuthorized').mockResolvedValue({ id: idOf(2), name: 'Pay', status: 'running', version: 1 })
  vi.spyOn(load, 'loadVersion').mockResolvedValue({})
  vi.spyOn(late, 'planLateRun').mockResolvedValue({ triggerKey: 'payday' })
  vi.spyOn(events, 'planEventRetry').mockResolvedValue({ triggerKey: 'event' })
  vi.spyOn(starts, 'versionStart').mockResolvedValue({ exclusive })
  vi.spyOn(messages, 'actMessage').mockReturnValue('')
  vi.spyOn(runs, 'newRun').mockImplementation(({ triggerKey, queue, exclusive }) => ({ run: { triggerKey, queue, exclusive } }))
  const store = { deployment: async () => ({}), pressRun: vi.fn(async () => results.shift()), itemState: async () => ({ closedAs }) }
  const deps = { store, clock: { nowMs: () => 0 }, runs: { count: (_act, _atMs, press) => press() } }
  const act = { action: 'retry', name: 'Pay', run: idOf(1), slot: -1, ...fields }
  expect(await resultOrCode(retryCall(deps, { act }, act).then(({ run }) => run))).toEqual(expected)
  expect(store.pressRun.mock.lastCall[0]).toMatchObject({ act: { act }, retries: { run: idOf(1), slot: -1 } })
})

test.each([
  ['a quorum has signed', ['own', 'own', 'own'], 'The signatures suffice.'],
  ['two members have signed, and a third only another report', ['own', 'own', 'other'], 'Too few members have signed the call.'],
])('the retry of a call that %s', async (_, digests, message) => {
  const run = { deploymentId: idOf(2), prepared: { committee: { q: 3 } } }
  vi.spyOn(recovered, 'recoveredRetryInput').mockResolvedValue(undefined)
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run, version: {} })
  vi.spyOn(outcomes, 'outcomeOf').mockResolvedValue({ reports: [{ slot: 0, digest: 'own', report: {} }] })
  vi.spyOn(proofs, 'drawOf').mockResolvedValue(null)
  vi.spyOn(load, 'loadVersion').mockRejectedValue(new Error('The signatures suffice.'))
  const store = {
    run: async () => null,
    itemState: async () => ({ closedAs: null, canRetry: true }),
    attestations: async () => digests.map((digest) => ({ digest, signature: '0x' })),
  }
  const act = { action: 'retry', deployment: idOf(2), run: idOf(1), slot: 0 }
  await expect(planRetry({ store, instance: async () => ({}) }, { status: 'running' }, act)).rejects.toThrow(message)
})
