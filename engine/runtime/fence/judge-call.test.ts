import { encodeFunctionData, numberToHex, parseAbi, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '../../../bricks/kit/safe/payload'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { workOf } from '../../protocol/settle/payload/work'
import { judgeCall } from './judge-call'

const UP = { state: 'up', isSearched: true, hasUnreadable: false }
const call = { run: 'own', slot: 0, receiver: 'shop', work: 'order', summary: 'pay(2)', isKeyed: false }
const lost = { ...call, runId: 'lost', status: 'seen', delivered: true, hash: '', timeMs: 0, updatedMs: 0, matchedBy: null }
const facts = { call, fence: { ...UP, state: 'down' }, attemptIds: ['retry'], siblingSlots: [], origin: 'other', repeatedBy: null }
const COPIED = { call: { ...call, isKeyed: true, hasCopiedIds: true } }
const SENDER = { origin: 'queued', repeatedBy: 'sender' }

test.each([
  ['new work behind the fence', { fence: UP }, [], 'calls_held', 0],
  ['new work before the search has ended', { fence: { state: 'searching' }, origin: 'form' }, [], 'calls_held', 0],
  ['the same run with the same call', { fence: UP }, [{ runId: 'own' }], undefined, 1],
  ['the same run, whose call had reverted', { fence: UP }, [{ runId: 'own', delivered: false }], 'calls_held', 0],
  ['other work under a used id', {}, [{ runId: 'own', work: 'other' }], 'calls_held', 0],
  ['a message whose call has changed', { origin: 'queued' }, [{ runId: 'own', work: 'other' }], undefined, 0],
  ['a call that a lost retry has made', {}, [{ runId: 'retry' }], 'call_repeats', 1],
  ['a call that a lost version has made in another slot', {}, [{ runId: 'own', slot: 1 }], 'call_repeats', 1],
  ['the second of a run’s two equal calls', { siblingSlots: [1] }, [{ runId: 'own', slot: 1 }], undefined, 0],
  ['a message that a Substrate chain has carried', { origin: 'queued' }, [{ runId: 'own', slot: -1, work: null }], 'call_repeats', 1],
  ['new values of a form', { fence: UP, origin: 'form' }, [], undefined, 0],
  ['a form with the values of a lost call', { fence: UP, origin: 'form' }, [{}], 'calls_held', 0],
  ['a form beside an unreadable call', { fence: { ...UP, hasUnreadable: true }, origin: 'form' }, [], 'calls_held', 0],
  ['a form that repeats a call of the nodes', { origin: 'form' }, [{ status: 'recalled' }], 'call_repeats', 1],
  ['one of two equal invoices in a form', { origin: 'stateful_form', repeatedBy: 'state' }, [{}, {}], 'call_repeats', 1],
  ['the next equal instalment', {}, [{}], undefined, 0],
  ['work that the state has forgotten', { repeatedBy: 'state' }, [{}, {}], 'call_repeats', 2],
  ['equal work that the nodes’ state has passed', { repeatedBy: 'state' }, [{ status: 'recalled' }], undefined, 0],
  ['a repeated message', SENDER, [{ status: 'recalled' }, {}], 'call_repeats', 1],
  ['a further equal message', SENDER, [{ status: 'matched', matchedBy: 'earlier' }], undefined, 0],
  ['an equal message a week after calls were resumed', { ...SENDER, nowMs: 8 * DAY_MS }, [{ updatedMs: DAY_MS }], 'call_repeats', 1],
  ['an equal message just after that week', { ...SENDER, nowMs: 8 * DAY_MS + 1 }, [{ updatedMs: DAY_MS }], undefined, 0],
  ['a form a week after the nodes’ call', { origin: 'form', nowMs: 7 * DAY_MS }, [{ status: 'recalled' }], 'call_repeats', 1],
  ['a form just after that week', { origin: 'form', nowMs: 7 * DAY_MS + 1 }, [{ status: 'recalled' }], undefined, 0],
  ['a message whose reverted call can be redelivered', { ...SENDER, nowMs: 1 }, [{ delivered: false }], 'call_repeats', 1],
  ['a message whose reverted call has expired', SENDER, [{ delivered: false }], undefined, 0],
  ['a message whose reverted call has expired unsearched', { ...SENDER, searchedUntilMs: 1 }, [{ delivered: false }], 'call_repeats', 1],
  ['a payment whose id the chain checks', { ...SENDER, call: { ...call, isKeyed: true } }, [{}], undefined, 0],
  ['ids from the source beside a lost call without an id', { ...COPIED, fence: UP }, [], undefined, 0],
  ['ids from state behind the fence', { call: { ...call, isKeyed: true }, fence: UP }, [], 'calls_held', 0],
  ['ids from the source after a lost upgrade', { ...COPIED, fence: { ...UP, hasOtherIds: true } }, [], 'calls_held', 0],
  ['ids from the source on a chain that is not searched', { ...COPIED, fence: { ...UP, isSearched: false } }, [], 'calls_held', 0],
  ['ids from the source under a used run id', COPIED, [{ runId: 'own', work: 'other' }], 'calls_held', 0],
  ['a list that now needs fewer reports', { ...SENDER, call: { ...call, isKeyed: true } }, [{ runId: 'own', slot: 1 }], undefined, 0],
  ['a retry of work that a lost run has done', { ...SENDER, origin: 'retry' }, [{}], 'call_repeats', 1],
  ['a retry of a call that was held as a repeat', { ...SENDER, origin: 'retry' }, [{ status: 'matched', matchedBy: 'held' }], undefined, 0],
])('%s', (_, change, others, code, count) => {
  const unknown = others.map((other) => ({ ...lost, ...other }))
  const { hold, matches } = judgeCall({ ...facts, nowMs: DAY_MS, validityMs: 600_000, unknown, ...change })
  expect([hold?.code, matches.length]).toEqual([code, count])
})

const word = (number) => numberToHex(number, { size: 32 })
const receiver = SAFE_CALLS_ADDRESS
const payment = (value) => ({ key: zeroHash, calls: [{ rule: 0n, to: receiver, value, data: '0x', gas: 1 }] })

test.each([
  ['a Safe’s batch', (run, value) => encodeSafePayload({ safe: receiver, job: zeroHash, run, rules: [], items: [payment(value)] })],
  ['onReport', (run, value) => encodeFunctionData({ abi: parseAbi(['function onReport(bytes, bytes)']), args: [run, word(value)] })],
])('the work of %s depends on its values, and not on its run', (_, encode) => {
  const work = (run, value) => workOf({ chain: 'eip155:1', receiver, payload: encode(word(run), value) })
  expect(work(1, 5n)).toBe(work(2, 5n))
  expect(work(1, 5n)).not.toBe(work(1, 6n))
})
