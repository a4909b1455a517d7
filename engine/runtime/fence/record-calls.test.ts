import { expect, test, vi } from 'vitest'
import { RESTORE_SKEW_MS } from '../relayer/restore-skew'
import * as load from '../runs/load'
import * as outcome from '../runs/outcome'
import { addressOf, idOf, OPERATOR_TERMS, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import * as describeCall from './describe-call'
import { retryIdsOf } from './guarded-calls'
import { ANY_SLOT, recordUnknownCalls } from './record-calls'

const [DEPLOYMENT, RUN] = [1, 2].map(idOf)
const report = { chain: 'eip155:1', slot: 0, receiver: addressOf(7), payload: '0x1234' }
const [RETRY] = retryIdsOf(DEPLOYMENT, { run: RUN, slot: 0 })
const gaps = [{ fromMs: 50, toMs: 100 }]
const LAST_MS = 100 + 10 + RESTORE_SKEW_MS
const [own, operators] = [{ run: {} }, { terms: OPERATOR_TERMS, gaps }]

test.each([
  ['of a run that the database lacks', {}, ['open']],
  ['that is a feed write', { isFeed: true }, []],
  ['that a run has signed', own, []],
  ['of a run’s slot, which cannot be read', { ...own, payload: null }, []],
  ['of a run on a Substrate chain', { ...own, payload: null, call: { slot: ANY_SLOT } }, []],
  ['with other values than its run has', { ...own, payload: '0x99' }, ['open']],
  ['in another slot than its run has', { ...own, call: { slot: 1 } }, ['open']],
  ['of a run without an agreement', { ...own, agreement: null }, ['open']],
  ['of a run that the fence has held', { run: { status: 'cancelled' }, code: 'calls_held' }, ['open']],
  ['of a run that was cancelled as a repeat', { run: { status: 'cancelled' }, code: 'call_repeats' }, ['open']],
  ['of a run that its owner has cancelled', { run: { status: 'cancelled' }, code: 'run_cancelled' }, []],
  ['that retries an open item', { call: { run: RETRY } }, ['item closed', 'matched']],
  ['that retries an open item and reverts', { call: { run: RETRY, delivered: false } }, ['open']],
  ['that simulated workers signed before a restore', { gaps }, ['open']],
  ['that operators signed before a restore', { ...operators, timeMs: LAST_MS }, ['recalled']],
  ['that operators signed after a restore', { ...operators, timeMs: LAST_MS + 1 }, ['open']],
  ['of a version that is newer than the backup', { ...operators, timeMs: LAST_MS, createdMs: 51 }, ['open']],
  ['that operators signed before a transfer', { terms: OPERATOR_TERMS, timeMs: LAST_MS, transferMs: 100 }, ['recalled']],
])('what is stored for a call %s', async (_, given, expected) => {
  const { run, agreement = {}, payload = report.payload, timeMs = 0, terms = SIMULATED_TERMS, createdMs = 0 } = given
  vi.spyOn(load, 'withVersion').mockImplementation(async (_deps, run) => ({ run }))
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [report] })
  vi.spyOn(describeCall, 'describeCall').mockReturnValue('pay')
  const stored = []
  const store = {
    withoutRecordedCalls: async (_chain, calls) => calls,
    retryableCalls: async () => [{ run: RUN, slot: 0 }],
    run: async () => run && { prepared: {}, ...run },
    agreement: async () => agreement,
    events: async () => [{ type: 'run.ended', data: { code: given.code } }],
    transferOf: async () => ({ transfer: given.transferMs && { act: { expiryMs: given.transferMs } } }),
    closeRetriedItem: async () => stored.push('item closed'),
    addUnknownCalls: async (_id, calls) => stored.push(...calls.map(({ status }) => status)),
  }
  const loaded = { deployment: { id: DEPLOYMENT }, bundle: {}, version: { createdMs }, terms: { ...terms, validityMs: 10 } }
  const call = { ...report, run: RUN, delivered: true, read: async () => (given.isFeed ? null : { timeMs, payload }), ...given.call }
  await recordUnknownCalls({ store, gaps: given.gaps, clock: { nowMs: () => 0 } }, loaded, report.chain, [call])
  expect(stored).toEqual(expected)
})
