import { expect, test } from 'vitest'
import { TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import { catalogue } from '../../member/fake-deps.fixture'
import { bundleOf, CONSTANT, CRON, PAY } from '../../member/task.fixture'
import { SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { checkPayable, checkUnpaid, requireOpenPayday } from './plan-late-run'

const ALLOWED = 'allowed'
const paymentOf = (job, keys) => ({ node: job, account: { chain: 'eip155:1', safe: '0x5a', job }, keys })
const [rent, unkeyed] = [paymentOf('rent', ['0x01']), paymentOf('rent')]
const bundle = bundleOf(CRON, CONSTANT, PAY)

async function verdictOf(check: () => unknown): Promise<string> {
  try {
    await check()
    return ALLOWED
  } catch ({ message }) {
    return message
  }
}

test.each([
  ['whose item is open', {}, ALLOWED],
  ['whose item is closed', { item: { closedAs: 'dismissed' } }, 'no open payday'],
  ['under an earlier attempt’s id', { act: { run: 'earlier' } }, 'no open payday'],
  ['under a call’s slot', { act: { slot: 0 } }, 'no open payday'],
  ['that is unknown', { payday: null }, 'no open payday'],
  ['whose item allows no retry', { item: { canRetry: false } }, 'cannot be paid'],
])('the act for a payday %s', async (_, { item, act, payday = { run: { id: 'run' } } }, expected) => {
  const check = () => requireOpenPayday({ run: 'run', slot: TRIGGER_SLOT, ...act }, { closedAs: null, canRetry: true, ...item }, payday)
  expect(await verdictOf(check)).toContain(expected)
})

test.each([
  ['whose payments are the same', {}, ALLOWED],
  ['whose id an upgrade has changed', { newest: [paymentOf('rent', ['0x02'])] }, 'other ids'],
  ['whose id an upgrade has removed', { newest: [unkeyed] }, 'other ids'],
  ['to which an upgrade has given an id', { payments: [unkeyed], newest: [rent] }, ALLOWED],
  ['after an upgrade has added a job', { newest: [rent, paymentOf('wages')] }, 'other jobs'],
  [
    'after an upgrade has replaced one of two jobs',
    { payments: [rent, paymentOf('wages')], newest: [rent, paymentOf('tax')] },
    'other jobs',
  ],
  ['whose run has signed a call without an id', { attestations: [{ slot: 0 }] }, 'a late run could repeat'],
])('the late run of a payday %s', async (_, { payments = [rent], newest = payments, attestations = [] }, expected) => {
  const store = { attestations: async () => attestations }
  const version = { bundle, terms: SIMULATED_TERMS, payments: newest }
  expect(await verdictOf(() => checkPayable({ store, catalogue }, { run: { id: 'run' }, payments }, version))).toContain(expected)
})

const paid = (payment) => ({ ...payment, isPaid: true })

test.each([
  ['that is unpaid', [rent], ALLOWED],
  ['that has been paid', [paid(rent)], 'has been paid'],
  ['of which a payment with an id was made', [rent, paid(paymentOf('wages', ['0x02']))], ALLOWED],
  ['of which a payment without an id was made', [rent, paid(paymentOf('wages'))], 'would repeat a payment'],
  ['whose report may be valid', [{ ...unkeyed, awaited: { validUntilMs: 0 } }], 'may be valid until'],
])('the chain’s reading of a payday %s', async (_, readings, expected) => {
  expect(await verdictOf(() => checkUnpaid(readings))).toContain(expected)
})
