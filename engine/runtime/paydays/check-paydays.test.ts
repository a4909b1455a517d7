import { zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import * as owed from '../../protocol/paydays/owed-writes'
import * as due from '../../protocol/schedule/due'
import * as load from '../runs/load'
import * as outcome from '../runs/outcome'
import { checkPaydays } from './check-paydays'
import * as loadPayday from './load-payday'
import * as item from './payday-item'
import * as readPayment from './read-payment'

const bundle = { content: { plan: { steps: [] } } }

/** Checks one row, and returns what is stored for it. */
async function check(row, store = {}, gaps = []) {
  let stored: unknown
  const save = async (_, result) => (stored = result)
  const duePaydays = vi.fn().mockResolvedValueOnce([row]).mockResolvedValue([])
  const log = vi.fn()
  const standIn = { duePaydays, savePayday: save, splitPaydays: save, run: async () => null, ...store }
  await checkPaydays({ store: standIn, clock: { nowMs: () => 0 }, gaps, log })
  expect(log.mock.calls).toEqual([])
  return stored
}

const [PAID, MINED, UNPAID] = [
  { isPaid: true, isCertain: true },
  { isPaid: true, isCertain: false },
  { isPaid: false, isCertain: true },
]
const DOWN = new Fault('chain_unreachable', 'The node is down.', { remedy: 'Wait.' })
const signed = { reports: [{ node: 'pay0' }] }
const skipped = (trace = {}) => ({ traces: { pay0: { state: 'skipped', ...trace } } })

test.each([
  ['paid in a final block', { readings: [PAID] }, 'closed'],
  ['paid in a block that is not final', { readings: [MINED] }, 'watched'],
  ['whose first payment is not final', { readings: [MINED, PAID] }, 'watched'],
  ['with one of two payments', { readings: [PAID, UNPAID] }, 'pay1 missed'],
  ['whose chain cannot be read', { readings: [DOWN, PAID] }, 'pay0 and pay1 missed'],
  ['that is dismissed', { isDismissed: true }, 'closed'],
  ['whose run is still working', { run: { endedMs: null } }, 'watched'],
  ['whose run has an item for the call', { run: {}, hasItem: true }, 'closed'],
  ['whose run has settled', { run: { status: 'settled' }, result: signed }, 'closed'],
  ['whose run has signed and failed', { run: { status: 'failed' }, result: signed }, 'pay0 missed'],
  ['on which nothing is due', { run: {}, result: skipped() }, 'closed'],
  ['on which too few workers say so', { run: {}, result: skipped(), signers: 2 }, 'pay0 missed'],
  ['whose late run finds nothing due', { run: { act: {} }, result: skipped() }, 'pay0 missed'],
  ['whose payment was skipped after a failure', { run: {}, result: skipped({ because: 'fetch' }) }, 'pay0 missed'],
  ['whose run has a fault', { run: {}, result: { ...skipped(), code: 'http_status' } }, 'pay0 missed'],
])('a payday %s', async (_, { readings = [UNPAID], run, isDismissed, hasItem, result, signers = 3 }, expected) => {
  const payments = readings.map((reading, at) => ({ node: `pay${at}`, account: { chain: 'eip155:1' }, reading }))
  const ended = run ? { endedMs: 0, prepared: { committee: { q: 3 } }, ...run } : null
  const payday = { deployment: { id: zeroHash }, triggerKey: 'key', paydayMs: 0, bundle, run: ended, isDismissed, payments }
  vi.spyOn(loadPayday, 'loadPayday').mockResolvedValue(payday)
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [], traces: {}, ...result })
  vi.spyOn(readPayment, 'readPayment').mockImplementation(async (_deps, _payday, { reading }) =>
    reading === DOWN ? Promise.reject(DOWN) : reading,
  )
  vi.spyOn(item, 'describeMissedPayday').mockImplementation(async (_deps, _payday, { unpaid }) => unpaid.map(({ node }) => node))
  const store = { itemState: async () => hasItem, attestations: async () => Array(signers).fill({ slot: OUTCOME_SLOT }) }
  const { missed, checkMs } = await check({ run: zeroHash, fromMs: 0, untilMs: 0 }, store)
  expect(missed ? `${missed.join(' and ')} missed` : checkMs === null ? 'closed' : 'watched').toBe(expected)
})

test.each([
  [{ cause: 'delay' }, true],
  [{ cause: 'downtime' }, true],
  [{ cause: 'downtime', missed: 'skip' }, false],
  [{ cause: 'pause' }, false],
  [{ cause: 'pause', isDeclared: true }, true],
  [{ cause: 'pause', gaps: [{ fromMs: 25, toMs: 40 }] }, true],
  [{ cause: 'pause', gaps: [{ fromMs: 31, toMs: 40 }] }, false],
])('with %j, the times of a range are owed: %s', async ({ cause, missed, isDeclared, gaps }, isOwed) => {
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle })
  vi.spyOn(owed, 'owedWritesOf').mockReturnValue([{ isDeclared }])
  vi.spyOn(due, 'triggerOf').mockReturnValue({ missed, next: (afterMs) => (Math.floor(afterMs / 10) + 1) * 10 })
  const parts = await check({ run: null, fromMs: 10, untilMs: 30, cause }, {}, gaps)
  expect(parts).toEqual(isOwed ? [10, 20, 30].map((atMs) => ({ fromMs: atMs, untilMs: atMs })) : [])
})

test.each([
  ['that is unpaid', {}, true],
  ['whose workflow has a condition on the time', { hasTimeCondition: true }, false],
  ['on which nothing was due', { run: { endedMs: 0, prepared: { committee: { q: 0 } } } }, false],
])('whether a payday %s shares its item with the times that have its id', async (_, { hasTimeCondition, run = null }, isShared) => {
  const payments = [{ node: 'pay0', account: {}, keys: [zeroHash] }]
  vi.spyOn(loadPayday, 'loadPayday').mockResolvedValue({
    deployment: { id: zeroHash },
    triggerKey: 'key',
    paydayMs: 0,
    bundle,
    run,
    payments,
  })
  vi.spyOn(owed, 'hasTimeCondition').mockReturnValue(hasTimeCondition)
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [], ...skipped() })
  vi.spyOn(readPayment, 'readPayment').mockResolvedValue(UNPAID)
  vi.spyOn(item, 'describeMissedPayday').mockResolvedValue({})
  const { work } = await check({ run: zeroHash, fromMs: 0, untilMs: 0 }, { itemState: async () => null, attestations: async () => [] })
  expect(work !== null).toBe(isShared)
})

test('a long range is split into a hundred paydays and the rest', async () => {
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle })
  vi.spyOn(owed, 'owedWritesOf').mockReturnValue([{}])
  vi.spyOn(due, 'triggerOf').mockReturnValue({ next: (afterMs) => afterMs + 1 })
  const parts = await check({ run: null, fromMs: 1, untilMs: 500, cause: 'delay' })
  expect(parts.slice(99)).toEqual([
    { fromMs: 100, untilMs: 100 },
    { fromMs: 101, untilMs: 500 },
  ])
})
