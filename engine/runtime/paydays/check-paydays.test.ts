import { expect, test } from 'vitest'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { chainWithModule, DONE } from '../runs/safe/module.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { idOf, NODE_DOWN } from '../testing/stand-ins.fixture'
import { hasOutcomeQuorum, judgePayday, resultOfOutcome, splitRange } from './check-paydays'
import { EVERY_MS, RENT_CHAIN, rentBundle } from './rent.fixture'

const rent = rentBundle({ owedEachTime: true })
const terms = { ...secondGeneration(), targets: { pay: [{ chain: RENT_CHAIN, contract: 'safe' }] } }
const [PAID, MINED, UNPAID] = [DONE.final, DONE.mined, undefined]
const outcomeSignatures = (count) => Array(count).fill({ slot: OUTCOME_SLOT })

/** Judges a payday with one payment for each of `records`, which are what the Safe module has for their ids. */
function judge({ records = [UNPAID], bundle = rent, run, isDismissed, hasItem, isDown }) {
  const [{ account }] = bundle.content.settlements
  const payments = records.map((_, at) => ({ node: 'pay', slot: 0, account: { ...account, jobName: `job${at}` }, keys: [idOf(at)] }))
  const module = chainWithModule({ records: records.map((record, at) => [idOf(at), record]) })
  let failures = isDown ? 1 : 0
  const chain = { ...module, settings: { id: RENT_CHAIN }, head: () => (failures-- > 0 ? Promise.reject(NODE_DOWN) : module.head()) }
  const store = { itemState: async () => hasItem, attestations: async () => outcomeSignatures(2), drawingText: async () => undefined }
  const deps = { store, catalogue, chains: new Map([[RENT_CHAIN, chain]]), clock: { nowMs: () => 0 } }
  const version = { deployment: { id: idOf(1) }, version: { n: 1 }, bundle, terms }
  const ended = run ? { endedMs: 0, prepared: { committee: { q: 3 } }, ...run } : null
  return judgePayday(deps, { ...version, triggerKey: 'key', paydayMs: 0, run: ended, isDismissed, payments }, { cause: 'delay' }, new Map())
}

test.each([
  ['paid in a final block', { records: [PAID] }, 'closed'],
  ['paid in a block that is not final', { records: [MINED] }, 'watched'],
  ['whose first payment is not final', { records: [MINED, PAID] }, 'watched'],
  ['with one of two payments', { records: [PAID, UNPAID] }, 'job1 missed'],
  ['whose chain cannot be read', { records: [PAID, PAID], isDown: true }, 'job0 and job1 missed'],
  ['that is dismissed', { isDismissed: true }, 'closed'],
  ['whose run is still working', { run: { endedMs: null } }, 'watched'],
  ['whose run has an item for the call', { run: {}, hasItem: true }, 'closed'],
  ['whose outcome too few workers have signed', { run: {} }, 'job0 missed'],
])('a payday %s', async (_, given, expected) => {
  const { missed, unpaid, checkMs } = await judge(given)
  const state = checkMs === null ? 'closed' : 'watched'
  expect(missed ? `${unpaid.map(({ account }) => account.jobName).join(' and ')} missed` : state).toBe(expected)
})

test('an outcome counts once a quorum has signed it, and signatures of reports do not add to that', () => {
  expect([2, 3].map((count) => hasOutcomeQuorum([...outcomeSignatures(count), { slot: 0 }], 3))).toEqual([false, true])
})

const signed = { reports: [{ node: 'pay' }] }
const skipped = (trace = {}) => ({ traces: { pay: { state: 'skipped', ...trace } } })

test.each([
  ['has settled', { status: 'settled' }, signed, 'handled'],
  ['has signed and failed', { status: 'failed' }, signed, false],
  ['finds nothing due', {}, skipped(), 'not_due'],
  ['is late and finds nothing due', { act: {} }, skipped(), false],
  ['has skipped the payment after a failure', {}, skipped({ because: 'fetch' }), false],
  ['has a fault', {}, { ...skipped(), code: 'http_status' }, false],
])('what becomes of a payday whose run %s', (_, run, outcome, expected) => {
  expect(resultOfOutcome({ run, bundle: rent }, { reports: [], traces: {}, ...outcome }, 'pay', catalogue)).toBe(expected)
})

const withTimeCondition = rentBundle({
  owedEachTime: true,
  nodes: { late: ['condition@3', { operator: 'gt', right: '2027-01-01T00:00:00Z' }], stop: ['stop@1'] },
  wires: ['start.scheduled > late.left', 'late.true > stop.run'],
})

test.each([
  ['that is unpaid', rent, true],
  ['whose workflow has a condition on the time', withTimeCondition, false],
])('whether a payday %s shares its item with the times that have its id', async (_, bundle, isShared) => {
  expect((await judge({ bundle })).work !== null).toBe(isShared)
})

/** The range of the paydays with these numbers. */
const rangeOf = (from, until = from) => ({ fromMs: from * EVERY_MS, untilMs: until * EVERY_MS })

test.each([
  [{ cause: 'delay' }, true],
  [{ cause: 'downtime' }, true],
  [{ cause: 'downtime', schedule: { missed: 'skip' } }, false],
  [{ cause: 'pause' }, false],
  [{ cause: 'pause', owedEachTime: true }, true],
  [{ cause: 'pause', gaps: [{ fromMs: 3 * EVERY_MS, toMs: 4 * EVERY_MS }] }, true],
  [{ cause: 'pause', gaps: [{ fromMs: 3 * EVERY_MS + 1, toMs: 4 * EVERY_MS }] }, false],
])('with %j, the times of a range are owed: %s', ({ cause, gaps, ...options }, isOwed) => {
  const parts = splitRange({ catalogue, gaps }, rentBundle(options).content, { ...rangeOf(1, 3), cause })
  expect(parts).toEqual(isOwed ? [rangeOf(1), rangeOf(2), rangeOf(3)] : [])
})

test('a long range is split into a hundred paydays and the rest', () => {
  const parts = splitRange({ catalogue }, rent.content, { ...rangeOf(1, 500), cause: 'delay' })
  expect(parts.slice(99)).toEqual([rangeOf(100), rangeOf(101, 500)])
})
