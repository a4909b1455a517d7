import { expect, test } from 'vitest'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import { openItemsOf } from './open-items'

const why = { reason: 'It went wrong.', remedy: 'Fix it.' }
const lostEffect = { kind: 'trigger', slot: 900_001, reason: 'The mail bounced.', remedy: 'Fix the address.' }

/** Ends a run. `results` has a word for each write: a state, `ignored`, or the code of a failure. Without it, nothing was signed. */
function end(text, { results, run, signed, outcome, payload = '0x01', ...facts } = {}) {
  const policy = policyOf(text)
  const slots = (results?.match(/\w+/g) ?? []).map((word, at) => {
    const report = { ...policy.writes[at], receiver: '0xaa', payload, report: { validUntil: 9n } }
    if (word === 'ignored') return { report, state: 'delivered', settlement: { superseded: true } }
    if (word === 'delivered' || word === 'expired') return { report, state: word }
    return { report, state: 'failed', failure: { code: word, message: 'It reverted.', remedy: 'Unlock it.' } }
  })
  const signedOutcome = { reports: slots.map(({ report }) => report), state: { count: 1 }, reason: 'A brick failed.', ...outcome }
  return openItemsOf({
    policy,
    why,
    end: 'failed',
    effectItems: [],
    hasEffectSteps: false,
    ...facts,
    run: { kind: policy.queue === 'none' ? 'schedule' : 'message', status: 'settling', triggerKey: 'key', act: null, version: 2, ...run },
    signed: results === undefined ? undefined : { outcome: signedOutcome, slots, why, latestValueSlots: [], ...signed },
  })
}

test.each([
  ['interval call', {}, 0],
  ['webhook call', {}, 1],
  ['webhook call', { end: 'refused' }, 1],
  ['webhook call', { end: 'settled' }, 0],
  ['webhook call', { end: 'cancelled' }, 0],
  ['webhook call', { end: 'skipped' }, 0],
  ['webhook call', { end: 'skipped', run: { status: 'due' } }, 1],
  ['webhook call', { end: 'skipped', run: { status: 'observing' } }, 1],
  ['webhook call', { end: 'skipped', run: { status: 'attesting' }, why: { ...why, code: 'already_handled' } }, 1],
  ['webhook notify', { results: '' }, 1],
  ['chain-event call', { why: { code: 'block_replaced' } }, 0],
  ['new-block call', { watch: 'block', run: { kind: 'block' } }, 0],
  ['new-block call', { watch: 'block', run: { kind: 'call_retry', act: {} } }, 1],
])('a run of %s that ends without a report, with %j, leaves %i items', (text, facts, count) => {
  const item = { kind: 'trigger', slot: -1, cause: facts.why?.code ?? 'unknown', ...why }
  expect(end(text, facts)).toStrictEqual({ openItems: Array(count).fill(item) })
})

test.each([
  ['webhook feed@AB', {}, 'feed/feed0'],
  ['webhook deviation feed', {}, 'feed/feed0'],
  ['webhook feed, feed', {}, undefined],
  ['webhook feed, call', {}, undefined],
  ['webhook counter feed', {}, undefined],
  ['webhook feed', { hasEffectSteps: true }, undefined],
  ['webhook feed', { run: { act: {} } }, undefined],
  ['chain-event call', { watch: 'event', run: { triggerKey: 'key:v12' } }, 'event/key'],
])('a lost trigger of %s with %j is superseded by the key %s', (text, facts, key) => {
  expect(end(text, facts).openItems.map((item) => item.key)).toEqual([key])
})

test.each([
  ['event', {}, true],
  ['event_retry', { why: { ...why, code: 'run_interrupted' } }, true],
  ['event', { retryObstacle: 'A worker has signed.' }, undefined],
  ['event', { results: '' }, undefined],
  ['event_retry', { why: { ...why, code: 'retry_refused' } }, undefined],
  ['event_retry', { why: { ...why, code: 'block_replaced' } }, undefined],
  ['message', {}, undefined],
])('the item of a run of the kind %s that ends with %j offers a retry: %s', (kind, facts, canRetry) => {
  expect(end('chain-event call', { ...facts, run: { kind } }).openItems.map((item) => item.canRetry)).toEqual([canRetry])
})

test('an event that an upgrade has queued again closes the item of its first run, and items carry their message’s time', () => {
  const facts = { end: 'settled', sentMs: 5, run: { triggerKey: 'key:v2' } }
  expect(end('chain-event feed', facts)).toEqual({ openItems: [], supersedes: ['event/key'], itemsSentMs: 5 })
})

test('the item of a restored run warns that it may have been carried out', () => {
  expect(end('webhook call', { isFromBackup: true }).openItems[0].remedy).toMatch(/^The original installation/)
})

const reserved = { signed: { isReserved: true } }

test.each([
  ['webhook dedupe call', 'expired', reserved, true, /^Once the report has expired, you can/],
  ['webhook call', 'reverted', {}, true, /^Unlock it\. Once the report/],
  ['webhook call', 'call_not_repeated', {}, false, /^Unlock it\.$/],
  ['webhook call', 'proxy_call_failed', {}, false, /^Unlock it\.$/],
  ['webhook call', 'expired', { signed: { why: { ...why, code: 'upload_failed' } } }, false, /^Fix it\.$/],
  ['webhook call', 'reverted', { signed: { why: { ...why, code: 'upload_failed' } } }, false, /^Unlock it\.$/],
  ['webhook once call', 'expired', reserved, false, /does not count this call as made/],
  ['webhook perform-once call', 'expired', reserved, false, /makes this call again/],
  ['interval counter call', 'expired', {}, true, /signed again\.$/],
  ['interval counter call', 'expired', reserved, false, /makes this call again/],
  ['interval counter call@AB', 'expired delivered', reserved, true, /signed again\.$/],
  ['interval counter call@S, feed', 'expired', { ...reserved, run: { letsNextStart: true } }, true, /signed again\.$/],
  ['interval perform-once call@AB', 'expired delivered', reserved, false, /makes this call again/],
])('a lost call of %s (%s, %j) can be signed again: %s', (text, results, facts, canRetry, remedy) => {
  const reason = results.startsWith('expired') ? why.reason : 'It reverted.'
  const item = { kind: 'call', slot: 0, receiver: '0xaa', validUntilMs: 9, reason, canRetry, remedy: expect.stringMatching(remedy) }
  expect(end(text, { results, ...facts }).openItems).toMatchObject([item])
})

test.each([
  ['interval deviation feed@AB', 'expired delivered', {}, 0],
  ['interval perform-once call', 'expired', reserved, 0],
  ['interval once feed', 'expired', reserved, 0],
  ['interval once feed@AB', 'expired delivered', { signed: { isLastWrite: true } }, 1],
  ['interval dedupe feed', 'expired', {}, 0],
  ['interval dedupe feed', 'expired', { run: { letsNextStart: true } }, 1],
  ['webhook feed', 'expired', {}, 1],
  ['webhook once feed', 'expired', reserved, 1],
])('a lost write of %s (%s, %j) is an item only if no later run makes it good: %i', (text, results, facts, count) => {
  const item = { kind: 'feed', key: 'feed/feed0', canRetry: false, ...why }
  expect(end(text, { results, ...facts }).openItems).toMatchObject(Array(count).fill(item))
})

test.each([
  ['webhook feed', 'delivered', {}, ['feed/feed0']],
  ['webhook feed', 'expired', {}, ['feed/feed0']],
  ['webhook feed', 'ignored', {}, undefined],
  ['webhook feed, call', 'delivered expired', {}, ['feed/feed0']],
  ['webhook dedupe call', 'delivered', {}, undefined],
  ['webhook jump-limit call', 'delivered', {}, undefined],
  ['interval counter call', 'expired', {}, undefined],
  ['webhook deviation call', 'delivered', { signed: { latestValueSlots: [0] } }, ['call/call0/eip155:1/0xaa/v2']],
])('%s (%s, %j) supersedes %j', (text, results, facts, keys) => {
  expect(end(text, { results, ...facts }).supersedes).toEqual(keys)
})

test.each([
  ['interval counter call', { payload: '0x02' }, true],
  ['interval counter call', { outcome: { state: { count: 2 } } }, false],
  ['webhook once call', {}, true],
  ['webhook once call', { payload: '0x02' }, false],
])('a later call of %s with %j does the work of a lost one: %s', (text, later, isSame) => {
  const [{ key }] = end(text, { results: 'expired', ...reserved }).openItems
  expect(end(text, { results: 'delivered', ...later }).supersedes.includes(key)).toBe(isSame)
})

const blocked = { outcome: { code: 'failed' } }
const effectFailed = { why: { ...why, code: 'effect_failed' }, effectItems: [lostEffect] }
const lastWrite = { signed: { isLastWrite: true } }

test.each([
  ['webhook feed', 'delivered', blocked, /^A brick failed\. $/],
  ['webhook call', 'delivered', { outcome: { code: 'failed', reportsFailure: true } }, /^$/],
  ['interval feed', 'delivered', blocked, /^$/],
  ['interval once feed', 'delivered', { ...lastWrite, end: 'settled' }, /^$/],
  ['interval once feed', 'delivered', { ...lastWrite, end: 'partly_settled' }, /^It went wrong\. Fix it\. The workflow writes only once/],
  ['interval once notify', '', lastWrite, /writes only once/],
  ['interval once feed@AB', 'delivered expired', { ...blocked, ...lastWrite }, /^A brick failed\. The workflow writes only once/],
  ['webhook feed', 'delivered', effectFailed, /^The mail bounced\. Fix the address\.$/],
  ['webhook notify', '', effectFailed, /^The mail bounced\. Fix the address\.$/],
  ['webhook notify', '', { ...effectFailed, isFromBackup: true }, /^The mail bounced\. The original installation/],
  ['webhook once notify', '', { ...effectFailed, ...lastWrite }, /^The mail bounced\. Fix the address\. The workflow writes only once/],
  ['webhook feed', 'delivered', { ...effectFailed, ...blocked }, /^A brick failed\. ,The mail bounced/],
])('the outputs that a run of %s has lost besides its reports (%s, %j) give %s', (text, results, facts, expected) => {
  const own = end(text, { results, ...facts }).openItems.filter(({ kind }) => kind === 'trigger')
  expect(own.map(({ reason, remedy }) => `${reason} ${remedy}`).join()).toMatch(expected)
})

test.each([
  ['call_differs', true, /declare the call unpaid/],
  ['call_unverified', true, /declare the call unpaid/],
  ['run_id_reused', false, /^Unlock it\.$/],
])('a call that has failed with %s can be signed again: %s', (results, canRetry, remedy) => {
  expect(end('webhook call', { results }).openItems).toMatchObject([{ canRetry, remedy: expect.stringMatching(remedy) }])
})

test('a call whose slot is taken counts as made, so no later run makes it', () => {
  const canRetry = (results) => end('interval counter call', { results, signed: { isReserved: true } }).openItems[0].canRetry
  expect([canRetry('call_differs'), canRetry('expired')]).toEqual([true, false])
})

test.each([
  ['call0', /then run again\.$/],
  ['other', /runs no steps after the write\.$/],
])('an item says what becomes of the steps after its write, if a summary follows %s', (after, remedy) => {
  const signed = { awaitedWrites: ['call0'], retrySteps: [{ after }] }
  expect(end('webhook call', { results: 'expired', signed }).openItems[0].remedy).toMatch(remedy)
})
