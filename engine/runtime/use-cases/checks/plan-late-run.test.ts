import { expect, test, vi } from 'vitest'
import { nextAttemptKey, TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import { LATE_PAYDAYS } from '../../../protocol/deploy/features'
import * as due from '../../../protocol/schedule/due'
import * as paydays from '../../paydays/load-payday'
import * as reader from '../../paydays/read-payment'
import { nodesWith, OPERATOR_TERMS, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { planLateRun } from './plan-late-run'

const paymentOf = (job, keys, reading) => ({ account: { chain: 'eip155:1', safe: '0x5a', job }, keys, reading })
const [rent, unkeyed] = [paymentOf('rent', ['0x01']), paymentOf('rent')]
const [PAID, LATE_KEY] = [{ isPaid: true }, nextAttemptKey('cron:100')]

test.each([
  ['that is unpaid', {}, LATE_KEY],
  ['whose item is closed', { item: { closedAs: 'dismissed' } }, 'no open payday'],
  ['under an earlier attempt’s id', { act: { run: 'earlier' } }, 'no open payday'],
  ['under a call’s slot', { act: { slot: 0 } }, 'no open payday'],
  ['whose item allows no retry', { item: { canRetry: false } }, 'cannot be paid'],
  ['whose id an upgrade has changed', { newest: [paymentOf('rent', ['0x02'])] }, 'other ids'],
  ['whose id an upgrade has removed', { newest: [unkeyed] }, 'other ids'],
  ['to which an upgrade has given an id', { payments: [unkeyed], newest: [rent] }, LATE_KEY],
  ['after an upgrade has added a job', { newest: [rent, paymentOf('wages')] }, 'other jobs'],
  [
    'after an upgrade has replaced one of two jobs',
    { payments: [rent, paymentOf('wages')], newest: [rent, paymentOf('tax')] },
    'other jobs',
  ],
  ['that the newest version must not pay', { obstacle: 'It would repeat.' }, 'It would repeat.'],
  ['on two nodes that can pay it', { nodes: 2 }, 'Too few'],
  ['on three such nodes', { nodes: 3 }, LATE_KEY],
  ['that has been paid', { payments: [paymentOf('rent', ['0x01'], PAID)] }, 'has been paid'],
  ['of which a payment with an id was made', { payments: [rent, paymentOf('wages', ['0x02'], PAID)] }, LATE_KEY],
  ['of which a payment without an id was made', { payments: [rent, paymentOf('wages', undefined, PAID)] }, 'would repeat a payment'],
  ['whose report may be valid', { payments: [paymentOf('rent', undefined, { awaited: { validUntilMs: 0 } })] }, 'may be valid until'],
])('the late run of a payday %s', async (_, { item, act, payments = [rent], newest = payments, obstacle, nodes }, expected) => {
  vi.spyOn(paydays, 'loadPayday').mockResolvedValue({ run: { id: 'run' }, triggerKey: 'cron:100', payments })
  vi.spyOn(paydays, 'paymentsOf').mockResolvedValue(newest)
  vi.spyOn(paydays, 'explainUnpayable').mockResolvedValue(obstacle)
  vi.spyOn(reader, 'readPayment').mockImplementation(async (_deps, _payday, { reading }) => reading)
  vi.spyOn(due, 'triggerOf').mockReturnValue({ input: (atMs) => atMs })
  const store = {
    ...nodesWith(LATE_PAYDAYS, nodes),
    itemState: async () => ({ closedAs: null, canRetry: true, ...item }),
    payday: async () => ({}),
  }
  const version = { bundle: {}, terms: nodes ? OPERATOR_TERMS : SIMULATED_TERMS }
  const planned = await planLateRun({ store }, version, { run: 'run', slot: TRIGGER_SLOT, paydayMs: 100, ...act }).catch(
    ({ message }) => message,
  )
  expect(planned).toEqual(expected === LATE_KEY ? { triggerKey: LATE_KEY, input: 100 } : expect.stringContaining(expected))
})
