import { decodeFunctionData } from 'viem'
import { expect, test } from 'vitest'
import { anchorAbi } from '../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { retryKey } from '../../protocol/attest/retry'
import { nextAttemptKey } from '../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../protocol/observe/witness'
import { chainWithModule, DONE } from '../runs/safe/module.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { readPayment } from './read-payment'
import { RENT_CHAIN, rentBundle } from './rent.fixture'

const [DEPLOYMENT, KEY] = [idOf(1), 'cron:100']
const [OWN, LATE] = [KEY, nextAttemptKey(KEY)].map((key) => runIdOf(DEPLOYMENT, key))
const RETRY = runIdOf(DEPLOYMENT, retryKey({ run: OWN, slot: 0 }))
const bundle = rentBundle()
const [{ account }] = bundle.content.settlements
const terms = { ...secondGeneration(), validityMs: 10, targets: { pay: [{ chain: RENT_CHAIN, contract: 'safe' }] } }

/** Reads a payment that was due at time 100, and whose reports are valid for 10 ms. */
function read({ items, paidBy, agreedMs, lostUntilMs = 0, finalMs = 105, headMs = 1_000 }) {
  const module = chainWithModule({ records: items?.map((record, at) => [idOf(at), record]) })
  const statusOf = (data) => idOf(decodeFunctionData({ abi: anchorAbi, data }).args[1] === paidBy ? 1 : 0)
  const chain = {
    settings: { id: RENT_CHAIN },
    call: async (request) => (request.to === SAFE_CALLS_ADDRESS ? module.call(request) : statusOf(request.data)),
    final: items ? module.final : async () => ({ timeMs: finalMs }),
    head: async () => ({ timeMs: headMs }),
  }
  const store = { lostUntilMs: async () => lostUntilMs, agreement: async () => ({ nowMs: agreedMs }) }
  const version = { bundle, terms, deployment: { id: DEPLOYMENT } }
  return readPayment(
    { store, chains: new Map([[RENT_CHAIN, chain]]), clock: { nowMs: () => 0 } },
    { ...version, run: agreedMs ? {} : null, paydayMs: 100, triggerKey: KEY },
    { node: 'pay', slot: 0, account, keys: items?.map((_, at) => idOf(at)) },
  )
}

const [FINAL, MINED, UNUSED] = [DONE.final, DONE.mined, undefined]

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
