import { expect, test } from 'vitest'
import { writeCallPayload } from '../../../bricks/kit/substrate/call-payload'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { isComparableCall } from '../substrate/comparable-call'
import { idOf, NODE_DOWN } from '../testing/stand-ins.fixture'
import { substrateDestination, unsentEventOf } from './substrate'

const call = { pallet: 'System', name: 'remark', meaning: idOf(1), args: '0x00' }
const [FEED, CALL, PROXY_CALL] = ['0x8fe471cc', writeCallPayload(call), writeCallPayload({ ...call, onBehalfOf: idOf(2) })]
const slotOf = (payload) => ({ report: { slot: 0, chain: CHAINS.S, anchor: idOf(3), receiver: '0x00000007', payload } })

test('only a call of the deployment’s own account is compared with its run’s mark', () => {
  expect([FEED, CALL, PROXY_CALL].map(isComparableCall)).toEqual([false, true, false])
})

test.each([
  ['a feed', FEED, undefined, 'settlement.skipped'],
  ['the same call', CALL, undefined, 'settlement.skipped'],
  ['another call', CALL, { code: 'call_differs' }, 'call_differs'],
  ['a call for another account', PROXY_CALL, undefined, 'call_not_repeated'],
])('a run that the chain has carried before a restore does not send %s', (_, payload, failure, event) => {
  const { type, data } = unsentEventOf({}, { run: {} }, slotOf(payload), { wasDelivered: true, failure })
  expect(type === 'settlement.failed' ? data.code : type).toBe(event)
})

test('after a restore, a call waits while its chain is down', async () => {
  const substrateChains = new Map([[CHAINS.S, { final: () => Promise.reject(NODE_DOWN) }]])
  const loaded = { run: { turn: 'active', dueMs: 1_000 }, terms: { validityMs: 1 } }
  expect(await substrateDestination.deliver({ substrateChains, gaps: [{ fromMs: 500, toMs: 900 }] }, loaded, [slotOf(CALL)])).toMatchObject(
    {
      hasProgressed: false,
      failures: [{ reason: 'The node is down. Wait.' }],
    },
  )
})
