import { expect, test, vi } from 'vitest'
import { broadcastToFit } from './broadcast-to-fit'
import { isRejectionClass, REACTIONS } from './classes'
import { TransactionRejected } from './rejected'

const rejected = (...rejections) =>
  new TransactionRejected(
    { chain: 'Base', account: '0xaa' },
    rejections.map((one) => ({ said: 'No', ...one })),
  )
const TOO_LOW = { class: 'fee_too_low', minTipWei: 5n }

/** Broadcasts to nodes that throw `errors` in turn. Each new version of the transaction has one more digit. */
async function send(errors, signToFit = async ({ raw }) => ({ raw: `${raw}1` })) {
  const steps = []
  const broadcast = async (raw) => {
    steps.push(`send ${raw}`)
    if (errors.length > 0) throw errors.shift()
  }
  const record = async ({ raw }) => steps.push(`record ${raw}`)
  return { result: await broadcastToFit({ broadcast, signToFit }, { raw: '0x' }, record).catch((error) => error), steps }
}

test('each new version of a transaction is recorded before it is sent', async () => {
  expect(await send([rejected(TOO_LOW)])).toEqual({ result: { raw: '0x1' }, steps: ['send 0x', 'record 0x1', 'send 0x1'] })
})

test('a version that cannot be recorded is not sent', async () => {
  const broadcast = vi.fn().mockRejectedValueOnce(rejected(TOO_LOW))
  const record = () => Promise.reject(new Error('No database.'))
  await expect(broadcastToFit({ broadcast, signToFit: async () => ({ raw: '0x1' }) }, { raw: '0x' }, record)).rejects.toThrow(
    'No database.',
  )
  expect(broadcast.mock.calls).toEqual([['0x']])
})

test('a transaction is signed again at most four times', async () => {
  const errors = (count) => Array(count).fill(rejected(TOO_LOW))
  expect((await send(errors(4))).result).toEqual({ raw: '0x1111' })
  expect((await send(errors(5))).result).toBeInstanceOf(TransactionRejected)
})

test.each([
  ['is no rejection', new Error('Offline.'), undefined],
  ['no version fits', rejected(TOO_LOW), async () => null],
  ['cannot be fitted without the signer', rejected(TOO_LOW), () => Promise.reject(new Error('No signer.'))],
])('an error that %s is thrown as it is', async (_, error, signToFit) => {
  expect(await send([error], signToFit)).toEqual({ result: error, steps: ['send 0x'] })
})

test('a version fits any node that it can, and keeps the limits that it has met', async () => {
  const signToFit = vi.fn(async (tx, rejection) => (rejection.class === 'refused' ? null : tx))
  await send([rejected({ class: 'refused' }, TOO_LOW), rejected({ class: 'gas_too_high', maxGas: 9n })], signToFit)
  expect(signToFit.mock.lastCall[1]).toMatchObject({ class: 'gas_too_high', minTipWei: 5n, maxGas: 9n })
})

test.each([
  [['busy', 'nonce_gap', 'unfunded'], 'relayer_unfunded', true],
  [['busy'], 'transaction_refused', true],
  [['known'], 'transaction_refused', true],
  [['nonce_used'], 'nonce_taken', false],
  [['replacement_underpriced'], 'fee_too_low', true],
  [['fee_too_low'], 'fee_too_low', true],
  [['fee_too_high'], 'fee_above_node_cap', true],
  [['type_unsupported'], 'fee_kind_unsupported', true],
])('the rejections %j give the code %s, and may be retried: %s', (classes, code, retry) => {
  expect(rejected(...classes.map((name) => ({ class: name })))).toMatchObject({ code, retry })
})

test('a stored text is a class only if this release knows it', () => {
  expect(['busy', 'later_class', 'toString', ['busy']].map(isRejectionClass)).toEqual([true, false, false, false])
})

test('a fee is raised only if it is too low, and an error about the nonce or the node is not blamed on the transaction', () => {
  const classes = (matches) => Object.keys(REACTIONS).filter((name) => matches(REACTIONS[name]))
  expect(classes(({ bumpsFee }) => bumpsFee)).toEqual(['replacement_underpriced', 'fee_too_low'])
  expect(classes(({ refit }) => refit === 'raise_fee')).toEqual(['fee_too_low'])
  expect(classes(({ about }) => about === 'nonce')).toEqual(['known', 'nonce_used', 'nonce_gap'])
  expect(classes(({ about }) => about === 'node')).toEqual(['busy'])
})
