import { expect, test, vi } from 'vitest'
import { retryKey } from '../../protocol/attest/retry'
import { nextAttemptKey } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import * as delivery from '../runs/evm-delivery'
import * as readModule from '../runs/safe/read-module'
import * as targets from '../runs/targets'
import { idOf } from '../testing/stand-ins.fixture'
import { readPayment } from './read-payment'

const [DEPLOYMENT, KEY] = [idOf(1), 'cron:100']
const [OWN, LATE] = [KEY, nextAttemptKey(KEY)].map((key) => runIdOf(DEPLOYMENT, key))
const RETRY = runIdOf(DEPLOYMENT, retryKey({ run: OWN, slot: 0 }))

/** Reads a payment that was due at time 100, and whose reports are valid for 10 ms. */
function read({ items, paidBy, agreedMs, lostUntilMs = 0, finalMs = 105, headMs = 1_000 }) {
  vi.spyOn(targets, 'resolveTargets').mockReturnValue({ pay: [{}] })
  vi.spyOn(readModule, 'readItems').mockResolvedValue({ items })
  vi.spyOn(delivery, 'isDeliveredOnEvm').mockImplementation(async (_chain, { run }) => run === paidBy)
  const chain = { final: async () => ({ timeMs: finalMs }), head: async () => ({ timeMs: headMs }) }
  const store = { lostUntilMs: async () => lostUntilMs, agreement: async () => ({ nowMs: agreedMs }) }
  const version = { bundle: { content: { settlements: [] } }, terms: { validityMs: 10 }, deployment: { id: DEPLOYMENT } }
  return readPayment(
    { store, chains: new Map([['eip155:1', chain]]), clock: { nowMs: () => 0 } },
    { ...version, run: agreedMs ? {} : null, paydayMs: 100, triggerKey: KEY },
    { node: 'pay', slot: 0, account: { chain: 'eip155:1' }, keys: items?.map((_, at) => idOf(at)) },
  )
}

const [FINAL, MINED, UNUSED] = [
  { state: 'other', isFinal: true },
  { state: 'other', isFinal: false },
  { state: 'unused', isFinal: false },
]

test.each([
  ['whose ids are all final', { items: [FINAL, FINAL] }, true, true],
  ['with one id that is not final', { items: [FINAL, MINED] }, true, false],
  ['with one unused id', { items: [FINAL, UNUSED] }, false, true],
  ['for which nothing was signed', {}, false, true],
  ['whose report is still valid in the final block', { agreedMs: 102, finalMs: 112 }, false, false],
  ['whose report has expired in the final block', { agreedMs: 102, finalMs: 113 }, false, true],
  ['whose report has not expired at a lagging head', { agreedMs: 102, finalMs: 113, headMs: 112 }, false, false],
  ['that is delivered and not final', { paidBy: OWN }, true, false],
  ['that is delivered and final', { paidBy: OWN, finalMs: 111 }, true, true],
  ['that a lost run may have signed', { lostUntilMs: 200, finalMs: 210 }, false, false],
  ['that was due at the time of a restore', { lostUntilMs: 100 }, false, false],
  ['that a lost late run has made', { lostUntilMs: 200, finalMs: 211, paidBy: LATE }, true, true],
  ['that a lost retry has made', { lostUntilMs: 200, finalMs: 211, paidBy: RETRY }, true, true],
])('whether a payment %s is paid, and whether that is certain', async (_, given, isPaid, isCertain) => {
  const reading = await read(given)
  expect(reading).toMatchObject({ isPaid, isCertain })
  expect('awaited' in reading).toBe(!isCertain && !given.items)
})
