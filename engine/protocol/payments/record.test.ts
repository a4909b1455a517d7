import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { applyAdoption } from '../../runtime/migrations/payments/apply-adoption'
import { applyListAdoption } from '../../runtime/migrations/payments/apply-list-adoption'
import { applyAbandoned } from './apply-abandoned'
import { applyDone } from './apply-done'
import { applyFailure } from './apply-failure'
import { applyJobRemoval } from './apply-job-removal'
import { applyReading } from './apply-reading'
import { isHeldRowUnreported, withReport } from './claim-reports'
import { isDone, isOwnItem } from './payment'
import { JOB, keyOf, PAYEE, recordFor, requestFor, runOf } from './payments.fixture'

const NONE = new Set()
const held = (request, cause = 'safe_short_of_funds') => ({ ...request, hold: { cause, reason: cause, remedy: '' } })

function poll(rows, number, requests, { paid = {}, active = NONE, round = undefined } = {}) {
  const records = new Map(Object.entries(paid).map(([id, amount]) => [keyOf(id), recordFor(amount)]))
  const whole = { keys: new Set(requests.map(({ key }) => key)), round }
  return applyReading(rows, active, { run: runOf(number), isPolled: true, requests, records, whole, atMs: number })
}
const receive = (rows, number, requests) =>
  applyReading(rows, NONE, { run: runOf(number), isPolled: false, requests, records: new Map(), atMs: number })
function fail(rows, number, requests, { active = NONE, ...options } = {}) {
  const item = { slot: 0, cause: 'safe_not_granted', reason: 'It failed.', remedy: '' }
  return applyFailure(rows, active, { run: runOf(number), item, isPolled: true, requests, atMs: number, ...options })
}
const pay = (rows, id, amount, more = {}) => applyDone(JOB, rows, [{ key: keyOf(id), record: recordFor(amount), ...more }], 99)
const dismiss = (rows) => rows.map((row) => ({ ...row, itemRunId: null, itemRunNumber: null, itemSlot: null, dismissedMs: 50 }))

/** Writes each row as its id, amount, state, cause and open item. */
const summarize = (rows) =>
  rows
    .map((row) => {
      const item = row.itemRunId && `${isOwnItem(row) ? 'own item' : 'report'} of run ${row.itemRunNumber}`
      return [row.id ?? '?', row.transfers?.[0]?.amount, row.state, row.cause, item].filter(Boolean).join(' ')
    })
    .sort()

describe('a polled list', () => {
  test('updates a held row in place, and says that a row has left, whatever held it', () => {
    const first = poll([], 1, [held(requestFor('a', 5)), held(requestFor('b', 6), 'safe_over_allowance')])
    expect(summarize(poll(first, 2, [held(requestFor('a', 7))]))).toEqual([
      'a 7 held safe_short_of_funds own item of run 1',
      'b 6 dropped row_dropped own item of run 1',
    ])
  })

  test('ends a row without an id with its reading', () => {
    const first = poll([], 1, [held(requestFor(undefined, 5), 'item_id_invalid'), held(requestFor(undefined, 5), 'item_id_invalid')])
    expect(first).toHaveLength(2)
    expect(summarize(poll(first, 2, [requestFor('a', 5)]))).toEqual(['a 5 due'])
  })

  test('does not drop a row that is being paid, or that is mined but not final', () => {
    const first = poll([], 1, [requestFor('a', 5)])
    expect(summarize(poll(first, 2, [], { active: new Set([runOf(1).id]) }))).toEqual(['a 5 due'])
    expect(summarize(poll(first, 2, [], { paid: { a: 5 } }))).toEqual(['a 5 due'])
    expect(summarize(poll(first, 2, []))).toEqual(['a 5 dropped row_dropped own item of run 2'])
  })

  test('forgets the former values of a row that a lost run has paid as it is listed now', () => {
    const restored = poll([], 1, [held(requestFor('a', 5))])
    const read = poll(restored, 2, [requestFor('a', 7)], { paid: { a: 7 } })
    expect(pay(read, 'a', 7).map(({ state }) => state)).toEqual(['paid'])
  })

  test('drops only the rows of its own round, and none of a message', () => {
    const january = poll(receive([], 1, [held(requestFor('m', 1))]), 2, [held(requestFor('a/Jan', 5, 'Jan'))], { round: 'Jan' })
    expect(poll(january, 3, [], { round: 'Feb' }).map(({ state }) => state)).toEqual(['held', 'held'])
    expect(poll(january, 3, [], { round: 'Jan' }).map(({ state }) => state)).toEqual(['held', 'dropped'])
  })

  test('is not overwritten by an older run', () => {
    const newer = poll([], 2, [held(requestFor('a', 7))])
    expect([poll(newer, 1, [requestFor('a', 5)]), poll(newer, 1, []), fail(newer, 1, [requestFor('a', 5)])]).toEqual([newer, newer, newer])
  })

  test('opens a dismissed row again while it is listed, but not when it leaves', () => {
    const dismissed = dismiss(poll([], 1, [held(requestFor('a', 5))]))
    expect(summarize(poll(dismissed, 2, [held(requestFor('a', 5))]))).toEqual(['a 5 held safe_short_of_funds own item of run 2'])
    expect(summarize(poll(dismissed, 2, []))).toEqual(['a 5 dropped row_dropped'])
  })

  test('keeps a changed row beside its payment, until it matches again', () => {
    const changed = poll(pay(poll([], 1, [requestFor('a', 5)]), 'a', 5), 2, [held(requestFor('a', 6), 'safe_items_differ')])
    expect(summarize(changed)).toEqual(['a 5 paid', 'a 6 held safe_items_differ own item of run 2'])
    expect(summarize(poll(changed, 3, [requestFor('a', 5)]))).toEqual(['a 5 paid'])
  })
})

describe('a failed report', () => {
  const requests = [requestFor('a', 1), requestFor('b', 4100), requestFor('c', 900)]
  const failed = fail(poll([], 1, requests), 1, requests)

  test('keeps only the payments that the list still has unchanged', () => {
    expect(summarize(poll(failed, 2, [requestFor('a', 1), requestFor('b', 410)]))).toEqual([
      'a 1 due safe_not_granted report of run 1',
      'b 410 due safe_not_granted own item of run 2',
      'c 900 dropped row_dropped own item of run 2',
    ])
  })

  test('leaves a row open if its own run has paid the id with other calls', () => {
    const own = failed.filter(({ id }) => id === 'b')
    expect(summarize(pay(own, 'b', 410, { run: runOf(1) }))).toEqual(['b 4100 held safe_items_differ own item of run 1', 'b paid'])
  })

  test('that an outsider delivers after a correction leaves the corrected row open', () => {
    const corrected = poll(failed, 2, [held(requestFor('b', 410))]).filter(({ id }) => id === 'b')
    expect(summarize(pay(corrected, 'b', 4100, { run: runOf(1) }))).toEqual(['b 410 held safe_items_differ own item of run 2', 'b paid'])
  })

  test.each([runOf(2), undefined])('leaves no item for a row that a later or a lost run has paid with corrected values', (run) => {
    const stale = failed.filter(({ id }) => id === 'b')
    expect(summarize(pay(stale, 'b', 410, { run }))).toEqual(['b paid'])
  })

  test('is followed by its retry, which finds the same rows', () => {
    expect(summarize(fail(failed, 2, requests, { isPolled: false }))).toEqual(summarize(failed).map((row) => row.replace('run 1', 'run 2')))
  })

  test('stands for an id from state that was paid before, but for no other paid id', () => {
    const paid = pay([], 'a', 1, { id: 'a' })
    expect(fail(paid, 2, [requestFor('a', 1)])).toEqual(paid)
    const reused = fail(paid, 2, [requestFor('a', 1)], { hasReusedIds: true, isPolled: false })
    expect(summarize(pay(reused, 'a', 1))).toEqual(['a 1 held safe_not_granted report of run 2', 'a 1 paid'])
    const marked = fail(pay([], 'a', undefined), 2, [requestFor('a', 1)], { hasReusedIds: true })
    expect(summarize(pay(marked, 'a', undefined))).toEqual(['a 1 held safe_not_granted report of run 2', 'a marked_done'])
  })

  test('has one row for an id from state that was paid with other calls', () => {
    const listed = receive(pay([], 'a', 1, { id: 'a' }), 2, [requestFor('a', 2)])
    const failed = fail(listed, 2, [requestFor('a', 2)], { hasReusedIds: true, isPolled: false })
    expect(summarize(failed)).toEqual(['a 2 held safe_not_granted report of run 2', 'a paid'])
  })

  test('has a row for each call without an id', () => {
    expect(fail(fail([], 1, [requestFor(undefined, 5)]), 2, [requestFor(undefined, 5)])).toHaveLength(2)
  })
})

describe('the chain', () => {
  test('settles only the message whose calls were made', () => {
    const both = receive(receive([], 1, [held(requestFor('a', 5))]), 2, [held(requestFor('a', 6))])
    expect(summarize(pay(both, 'a', 6))).toEqual(['a 5 held safe_items_differ own item of run 1', 'a 6 paid'])
    expect(summarize(pay(both, 'a', undefined))).toEqual(['a marked_done'])
  })

  test('adds a delivery to a paid row, and a later mark does not take the payment back', () => {
    const transfers = [{ asset: PAYEE, to: PAYEE, amount: '5', decimals: 0 }]
    const paid = pay(pay([], 'a', 5), 'a', 5, { transfers, txHash: '0xaa' })
    const marked = applyDone(JOB, paid, [{ key: keyOf('a'), record: { ...recordFor(5), callsHash: recordFor().callsHash } }], 100)
    expect(marked).toMatchObject([{ state: 'paid', transfers, txHash: '0xaa', doneMs: 9_000, callsHash: recordFor(5).callsHash }])
  })

  test('records a payment without an id once', () => {
    const call = { txHash: '0xaa', logIndex: 3, doneMs: 7, transfers: [] }
    expect(applyDone(JOB, applyDone(JOB, [], [call], 1), [call, { ...call, logIndex: 4 }], 2)).toHaveLength(2)
  })

  test('alone marks a row as paid, no run takes that back, and no listed debt disappears', () => {
    const request = fc.tuple(fc.constantFrom('a', 'b'), fc.constantFrom(1, 2)).map(([id, amount]) => requestFor(id, amount))
    const step = fc.record({ kind: fc.constantFrom('due', 'held', 'fail', 'pay'), request })
    fc.assert(
      fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
        const [chain, listed] = [new Map(), new Map()]
        let rows = []
        for (const [at, { kind, request }] of steps.entries()) {
          const { id, transfers } = request
          const amount = Number(transfers[0].amount)
          if (kind === 'pay') rows = pay(rows, id, chain.set(id, chain.get(id) ?? amount).get(id), { id, run: runOf(0) })
          else if (kind === 'fail') rows = fail(poll(rows, at + 1, [request]), at + 1, [request])
          else rows = poll(rows, at + 1, [kind === 'held' && chain.get(id) !== amount ? held(request) : request])
          if (kind !== 'pay') listed.set(id, amount)
          expect(new Set(rows.filter(isDone).map((row) => row.id))).toEqual(new Set(chain.keys()))
          const owed = [...listed].filter(([one, last]) => chain.get(one) !== last).map((entry) => entry.join(' '))
          const unpaid = rows.filter((row) => !isDone(row)).map((row) => `${row.id} ${row.transfers[0].amount}`)
          expect(unpaid.sort()).toEqual(owed.sort())
        }
      }),
    )
  })
})

test('a message that comes again while the chain cannot be read holds only its unpaid rows', () => {
  const again = [held(requestFor('a', 1), 'unread'), held(requestFor('b', 2), 'unread')]
  expect(summarize(receive(pay([], 'a', 1, { id: 'a' }), 2, again))).toEqual(['a paid', 'b 2 held unread own item of run 2'])
})

test.each([
  ['stands for its payment', { closedAs: null }, 'a 1 held run_ended report of run 1', null],
  ['takes its payment along when it is dismissed', { closedAs: 'dismissed' }, 'a 1 held run_ended', 7],
  ['is replaced by its payment if the run has none', null, 'a 1 held run_ended own item of run 1', null],
])('the item of a run that nobody has signed %s', (_, item, summary, dismissedMs) => {
  const rows = applyAbandoned(receive([], 1, [requestFor('a', 1)]), { run: { ...runOf(1), reason: '' }, item, atMs: 7 })
  expect([summarize(rows), rows[0].dismissedMs]).toEqual([[summary], dismissedMs])
})

test('the rows of a removed job stop waiting for funds, except one that a run is paying', () => {
  const rows = poll(poll([], 1, [held(requestFor('a', 5)), requestFor('b', 6)]), 2, [held(requestFor('a', 5)), requestFor('b', 6)])
  expect(summarize(applyJobRemoval(rows, new Set([runOf(2).id]), 3))).toEqual(['a 5 dropped job_removed own item of run 1', 'b 6 due'])
  expect(summarize(applyJobRemoval(rows, NONE, 3))[1]).toBe('b 6 dropped job_removed own item of run 2')
})

test('a held row is reported once for each cause, by its own run first', () => {
  const [first, second] = [runOf(1).id, runOf(2).id]
  const [row] = poll([], 1, [held(requestFor('a', 5))])
  const reported = withReport(row, row.cause, first)
  expect([
    isHeldRowUnreported(row, second, new Set([first])),
    isHeldRowUnreported(row, second, NONE),
    isHeldRowUnreported(reported, first, NONE),
    isHeldRowUnreported(reported, second, NONE),
    isHeldRowUnreported({ ...reported, cause: 'safe_over_allowance' }, second, NONE),
    isHeldRowUnreported({ ...reported, cause: 'unread' }, second, NONE),
    isHeldRowUnreported({ ...row, state: 'due' }, second, NONE),
  ]).toEqual([false, true, true, false, true, false, false])
})

describe('the rows of an earlier release', () => {
  const item = { slot: 0, cause: 'safe_short_of_funds', reason: 'It failed.', remedy: '' }
  const adopt = (rows, number, requests, hasLaterRun = true, more = {}) =>
    applyAdoption(rows, NONE, {
      run: runOf(number),
      item,
      isPolled: true,
      requests,
      hasLaterRun,
      records: new Map(),
      atMs: number,
      ...more,
    })
  const a = requestFor('a', 5)
  const statesOf = (rows) => rows.map(({ state, cause }) => `${state} ${cause}`)

  test('one that may have left before the upgrade gets a cause of its own, unless it was listed since', () => {
    expect(statesOf(poll(adopt([], 1, [a]), 3, []))).toEqual(['dropped row_dropped_before_upgrade'])
    expect(statesOf(poll(poll(adopt([], 1, [a]), 3, [held(a)]), 4, []))).toEqual(['dropped row_dropped'])
    expect(statesOf(poll(adopt([], 1, [a], false), 2, []))).toEqual(['dropped row_dropped'])
  })

  test('a polled report leaves out a row that was corrected and paid, but a message’s report does not', () => {
    const [requests, records] = [[a, requestFor('b', 900)], new Map([[a.key, recordFor(4)]])]
    const afterSync = (isPolled) => summarize(pay(adopt([], 1, requests, true, { records, isPolled }), 'a', 4, { id: 'a' }))
    expect(afterSync(true)).toEqual(['a paid', 'b 900 held safe_short_of_funds report of run 1'])
    expect(afterSync(false)).toContain('a 5 held safe_items_differ own item of run 1')
  })

  test('a list that a trigger only starts takes over its rows, and leaves those of a message', () => {
    const first = receive(
      [],
      1,
      [a, requestFor('b', 9), requestFor('c', 3)].map((request) => held(request)),
    )
    const migrated = receive(receive(first, 2, [held(requestFor('a', 6))]), 3, [held(requestFor('m', 1))])
    const records = new Map([[keyOf('c'), recordFor(4)]])
    const adopted = applyListAdoption(migrated, { runs: new Set([runOf(1).id, runOf(2).id]), records, newestRun: 3 })
    expect(summarize(pay(poll(pay(adopted, 'c', 4, { id: 'c' }), 4, [requestFor('a', 7)]), 'a', 7))).toEqual([
      'a 7 paid',
      'b 9 dropped row_dropped_before_upgrade own item of run 1',
      'c paid',
      'm 1 held safe_short_of_funds own item of run 3',
    ])
  })

  test('a report takes the rows that were due, and leaves those that a reading has judged since', () => {
    const due = poll([], 1, [a])
    expect(adopt(due, 2, [a])).toMatchObject([{ state: 'held', itemRunNumber: 2, itemSlot: 0 }])
    for (const rows of [poll([], 3, [a]), poll([], 1, [held(requestFor('a', 7))])]) expect(adopt(rows, 2, [a])).toEqual(rows)
  })
})
