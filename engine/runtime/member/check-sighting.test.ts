import { numberToHex } from 'viem'
import { describe, expect, test } from 'vitest'
import { runIdOf } from '../../protocol/observe/witness'
import { bindSighting, checkSighting } from './check-sighting'
import { ACCEPTED, CHAIN, NOW_MS, nodeDeps, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { checkJournalAge } from './journal-age'
import { actOf, taskOf, upgradeOf, withRun } from './task.fixture'

const HOUR_MS = 3_600_000
const EARLIER_MS = NOW_MS - 2 * HOUR_MS
const named = taskOf('named')
const watch = { kind: 'block', chain: CHAIN, everyBlocks: 1 }
/** The owner signed the task’s act at most an hour before it expires. */
const SIGNED_MS = named.signedAct.act.expiryMs - HOUR_MS
const sighted = (timeMs, dueMs = NOW_MS) =>
  withRun(named, { dueMs, input: { kind: 'block', block: { number: 10, hash: word('block'), timeMs } } })
const upgraded = (task) => ({ ...task, newestAct: upgradeOf(named, 2) })
const resumedLater = (task, change) => ({ ...task, newestAct: { act: { action: 'resume', expiryMs: NOW_MS + 3 * HOUR_MS, ...change } } })

/** The member’s chain is down, so a sighting that passes the checks of its times gets `ASKS_CHAIN`. */
const check = (task) =>
  verdictOf(checkSighting(task, watch, { ...nodeDeps(), http: { request: () => Promise.reject(new Error('Down.')) } }))
const ASKS_CHAIN = expect.stringMatching(/^chain_behind/)
const TOO_OLD = 'Block 10 is older than the owner’s signature.'
const BACKDATED = 'The run was due before block 10 was made.'

test.each([
  ['from a minute before the owner’s signature', sighted(SIGNED_MS - 60_000), ASKS_CHAIN],
  ['from before that', sighted(SIGNED_MS - 60_001), TOO_OLD],
  ['from before a resume', { ...sighted(SIGNED_MS - 60_001), newestAct: actOf(named, 'resume', 2) }, TOO_OLD],
  ['from a long pause', resumedLater(sighted(SIGNED_MS), {}), TOO_OLD],
  ['from a long pause that the owner catches up on', resumedLater(sighted(SIGNED_MS), { catchUp: true }), ASKS_CHAIN],
  ['from before the deployment, with catching up', resumedLater(sighted(SIGNED_MS - 60_001), { catchUp: true }), TOO_OLD],
  ['from before an upgrade', upgraded(sighted(SIGNED_MS - 60_001)), ASKS_CHAIN],
  ['of now whose run is due an hour and a minute ago', sighted(NOW_MS, NOW_MS - HOUR_MS - 60_000), ASKS_CHAIN],
  ['of now whose run is backdated further', sighted(NOW_MS, NOW_MS - HOUR_MS - 60_001), BACKDATED],
  ['of two hours ago whose run is due a minute before it', upgraded(sighted(EARLIER_MS, EARLIER_MS - 60_000)), ASKS_CHAIN],
  ['of two hours ago whose run is backdated further', upgraded(sighted(EARLIER_MS, EARLIER_MS - 60_001)), BACKDATED],
])('the verdict on a block %s', async (_, task, verdict) => {
  expect(await check(task)).toEqual(verdict)
})

test('a threshold may have been crossed before the owner’s signature', async () => {
  const input = { ...sighted(EARLIER_MS).run.input, kind: 'state', reading: word('reading'), crossed: false }
  const deps = { ...nodeDeps(), http: { request: () => Promise.reject(new Error('Down.')) } }
  expect(await verdictOf(checkSighting(withRun(named, { input }), { kind: 'state', chain: CHAIN }, deps))).toEqual(ASKS_CHAIN)
})

describe('a sighting that the member looks up', () => {
  const onBlock = { ...watch, brick: 'new-block', finality: 0, backfillMs: 0 }
  const header = { number: '0xa', hash: word('block'), parentHash: word('parent'), timestamp: numberToHex(NOW_MS / 1_000) }
  const answering = (answer) => ({
    ...nodeDeps(),
    http: { request: async () => ({ status: 200, headers: {}, body: JSON.stringify(answer) }) },
  })

  test.each([
    ['is behind', { result: { ...header, number: '0x9' } }, 'chain_behind', true],
    ['has pruned the block', { error: { message: 'pruned history unavailable' } }, 'event_pruned', false],
    ['has another block', { result: { ...header, hash: word('other') } }, 'block_replaced', false],
    ['has another time for the block', { result: { ...header, timestamp: '0x1' } }, 'task_refused', false],
  ])('is not observed if its chain %s', async (_, answer, code, retry) => {
    await expect(checkSighting(sighted(NOW_MS), onBlock, answering(answer))).rejects.toMatchObject({ code, retry })
  })

  test('is observed in one run for each version of the deployment, and by each worker', async () => {
    const [deps, first] = [answering({ result: header }), sighted(NOW_MS)]
    const second = withRun(first, { triggerKey: 'again' })
    const lookUp = (task) => verdictOf(checkSighting(task, onBlock, deps))
    expect([await lookUp(first), await lookUp(first)]).toEqual([ACCEPTED, ACCEPTED])
    expect(await lookUp(second)).toBe(`This worker has already observed the same event in run ${first.run.id}.`)
    expect(await lookUp({ ...second, newestAct: actOf(named, 'resume', 2) })).toMatch(/^This worker has already observed/)
    expect(await lookUp({ ...second, signedAct: upgradeOf(named, 2) })).toBe(ACCEPTED)
    expect(await lookUp({ ...second, worker: named.prepared.committee.members[1] })).toBe(ACCEPTED)
    expect(await lookUp({ ...second, deployment: taskOf('drawn').deployment })).toBe(ACCEPTED)
  })
})

describe('after an upgrade that replaces the first event', () => {
  const [a, b] = ['a1', 'b2'].map((byte) => ({ address: `0x${byte.repeat(20)}`, topics: [[word('Paid')]], passes: () => true }))
  const narrowed = { ...a, topics: [...a.topics, [word('me')]] }
  const watching = (first, ...more) => ({ kind: 'event', brick: 'chain-event', ...first, ...(more.length > 0 && { more }) })
  const SIGNED = expect.stringMatching(/^This worker has already signed/)
  function runOf({ address }, triggerKey) {
    const log = { address, transaction: word('tx'), topics: [word('Paid'), word('me')], data: '0x', nth: 0 }
    return withRun(named, { triggerKey, input: { kind: 'event', block: { number: 10, hash: word(triggerKey), timeMs: NOW_MS }, log } })
  }

  test.each([
    ['the transaction’s other event is signed', [a, b], a, [b, a], b, ACCEPTED],
    ['it is also signed as the only event', [a, b], a, [b], b, ACCEPTED],
    ['the former first event is not signed again', [a], a, [b, a], a, SIGNED],
    ['the new first event is not signed again', [a, b], b, [b], b, SIGNED],
    ['an event is not signed again under another filter', [a, b], a, [narrowed, b], a, SIGNED],
  ])('%s', async (_, before, signed, after, next, verdict) => {
    const deps = nodeDeps()
    await bindSighting(runOf(signed, 'first'), watching(...before), deps)
    expect(await verdictOf(bindSighting(runOf(next, 'second'), watching(...after), deps))).toEqual(verdict)
  })

  test('a binding of an earlier release, which names no event, refuses both', async () => {
    const deps = nodeDeps()
    await deps.journal.sign(runIdOf(named.deployment.id, `chain-event:${word('tx')}:0`), named.worker.address, word('old run'), [])
    expect(await verdictOf(bindSighting(runOf(b, 'second'), watching(b, a), deps))).toEqual(SIGNED)
    expect(await verdictOf(bindSighting(runOf(a, 'third'), watching(a, b), deps))).toEqual(SIGNED)
  })
})

test('a retry is signed only if no committee has signed its event', async () => {
  const first = sighted(NOW_MS)
  const retry = withRun(first, { triggerKey: 'again', act: { act: { action: 'retry', slot: -1 } } })
  async function verdictAfter(...workers) {
    const deps = simulatedDeps()
    for (const worker of workers) await bindSighting({ ...first, worker }, watch, deps)
    return verdictOf(bindSighting(retry, watch, deps))
  }
  expect(await verdictAfter()).toBe(ACCEPTED)
  expect(await verdictAfter(first.worker)).toMatch(/^This worker has already signed/)
  expect(await verdictAfter({ address: STRANGER })).toMatch(/^Another committee/)
})

test('a node that has lost a journal judges a chain trigger by its block’s time, not by the due time', () => {
  const checkBlockAt = (timeMs) => () => checkJournalAge(sighted(timeMs), { watch }, NOW_MS - HOUR_MS)
  expect(checkBlockAt(NOW_MS - HOUR_MS + 30_000)).not.toThrow()
  expect(checkBlockAt(NOW_MS - HOUR_MS + 29_999)).toThrow('journal began')
})
