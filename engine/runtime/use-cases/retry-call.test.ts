import { expect, test, vi } from 'vitest'
import * as signers from '../../protocol/attest/check-retry'
import * as retry from '../../protocol/attest/retry'
import { UNPAID_CALLS } from '../../protocol/deploy/features'
import * as recovered from '../recovery/calls/recovered-retry'
import * as origins from '../runs/call-origin'
import * as load from '../runs/load'
import * as lost from '../runs/lost-call'
import * as presence from '../runs/node-presence'
import * as policy from '../runs/policy'
import * as readers from '../runs/target-reader'
import * as targets from '../runs/targets'
import { idOf, nodesWith, OPERATOR_TERMS, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { planRetry } from './retry-call'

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
      run: async () => ({}),
      events: async () => events,
      hasDeletedRunAfter: async () => isDeleted,
    }
    const planned = planRetry({ store, chains: new Map() }, { status: 'running' }, { action: 'retry', run: idOf(1), slot: 0, unpaid })
    expect(await planned.then(() => isLost.mock.lastCall[2]).catch(({ message }) => message)).toEqual(expected)
  },
)
