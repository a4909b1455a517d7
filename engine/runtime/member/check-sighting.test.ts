import { expect, test } from 'vitest'
import { checkSighting } from './check-sighting'
import { CHAIN, NOW_MS, nodeDeps, verdictOf, word } from './fake-deps.fixture'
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
  ['from before an upgrade', upgraded(sighted(SIGNED_MS - 60_001)), ASKS_CHAIN],
  ['of now whose run is due an hour and a minute ago', sighted(NOW_MS, NOW_MS - HOUR_MS - 60_000), ASKS_CHAIN],
  ['of now whose run is backdated further', sighted(NOW_MS, NOW_MS - HOUR_MS - 60_001), BACKDATED],
  ['of two hours ago whose run is due a minute before it', upgraded(sighted(EARLIER_MS, EARLIER_MS - 60_000)), ASKS_CHAIN],
  ['of two hours ago whose run is backdated further', upgraded(sighted(EARLIER_MS, EARLIER_MS - 60_001)), BACKDATED],
])('the verdict on a block %s', async (_, task, verdict) => {
  expect(await check(task)).toEqual(verdict)
})

test('a node that has lost a journal judges a chain trigger by its block’s time, not by the due time', () => {
  const checkBlockAt = (timeMs) => () => checkJournalAge(sighted(timeMs), { watch }, NOW_MS - HOUR_MS)
  expect(checkBlockAt(NOW_MS - HOUR_MS + 30_000)).not.toThrow()
  expect(checkBlockAt(NOW_MS - HOUR_MS + 29_999)).toThrow('journal began')
})
