import { expect, test } from 'vitest'
import { FAULTS, failedRuns, MINUTE } from './faults.fixture'
import { scan } from './scans.fixture'

const [BASE, OTHER] = ['eip155:8453', 'eip155:10']
const EVERY_MINUTE = [...Array(150).keys()]

const failing = (code: string) => (sinceMs, nowMs) => failedRuns(5, sinceMs, code, nowMs)
const [brokenSource, brokenMessage, expired] = ['http_server', 'effect_failed', 'settlement_expired'].map(failing)
const brokenUpload = failing('upload_failed')
/** The runs read the chain, and none has agreed since `minutes` before the streak. */
const unread = (minutes: number) => (sinceMs, nowMs) => ({
  ...failedRuns(5, sinceMs, 'too_few_sources', nowMs),
  readChains: [BASE],
  lastRead: { atMs: sinceMs - minutes * MINUTE, endedMs: null, hasTurn: false },
})
const feedOn = (chain: string, slot: number) => ({ node: `feed${slot}`, slot, chain, feed: 'ETH/USD' })
/** Late writes of two feeds, of which the second is late from `secondMs` on. */
const twoLateWrites = (secondChain: string, firstUntil: number, secondFrom: number, secondUntil: number) => (startMs, nowMs) => {
  const writeOf = (slot, from, until) => {
    const isMissing = nowMs >= startMs + from * MINUTE && nowMs < startMs + until * MINUTE
    return isMissing ? [{ ...FAULTS.write_late(startMs + from * MINUTE, nowMs).missingWrites[0], slot }] : []
  }
  return {
    targets: [feedOn(BASE, 0), feedOn(secondChain, 1)],
    missingWrites: [...writeOf(0, 0, firstUntil), ...writeOf(1, secondFrom, secondUntil)],
  }
}

function messagesOf(...spans) {
  const { alerts, recoveries } = scan(spans, EVERY_MINUTE)
  const sent = [...alerts.map((one) => ({ ...one, kind: 'alert' })), ...recoveries.map((one) => ({ ...one, kind: 'recovery' }))]
  return sent.sort((a, b) => a.minute - b.minute).map(({ minute, kind, code }) => `${minute} ${kind} ${code}`)
}

test.each([
  ['a late write while messages fail', brokenMessage, 'effect_failed', FAULTS.write_late, '32 alert write_late'],
  ['a late reading while messages fail', brokenMessage, 'effect_failed', FAULTS.read_late, '32 alert run_late'],
  ['a late write while a source is broken', brokenSource, 'http_server', FAULTS.write_late, '32 alert write_late'],
  ['a broken source while a write is late', FAULTS.write_late, 'write_late', brokenSource, '30 alert http_server'],
  ['a late write while a block does not become final', FAULTS.run_stuck, 'run_late', FAULTS.write_late, '32 alert write_late'],
  [
    'a trigger that stops while the relayer is empty',
    FAULTS.relayer_unfunded,
    'relayer_unfunded',
    FAULTS.trigger_behind,
    '33 alert trigger_behind',
  ],
  ['a broken upload while the relayer is empty', FAULTS.relayer_unfunded, 'relayer_unfunded', brokenUpload, '30 alert upload_failed'],
  ['a broken source while runs do without a chain', FAULTS.chain_down, 'chain_unreachable', unread(1), '30 alert too_few_sources'],
])('%s has its own alert and recovery, whichever ends first', (_, outage, code, fault, alert) => {
  const recovery = (minute: number) => `${minute} recovery ${alert.split(' ')[2]}`
  expect(messagesOf([outage, 0, 70], [fault, 30, 50]).slice(1)).toEqual([alert, recovery(50), `70 recovery ${code}`])
  expect(messagesOf([outage, 0, 50], [fault, 30, 70]).slice(1)).toEqual([alert, `50 recovery ${code}`, recovery(70)])
})

test('a late write on a second chain has its own alert, and each recovery names its chain', () => {
  const { alerts, recoveries } = scan([[twoLateWrites(OTHER, 50, 30, 70), 0, 999]], EVERY_MINUTE)
  expect(alerts.map(({ minute }) => minute)).toEqual([2, 32])
  expect(recoveries.map(({ minute, overText }) => `${minute} ${overText}`)).toEqual([
    '50 No write to Base is overdue any more.',
    `70 No write to ${OTHER} is overdue any more.`,
  ])
})

test.each([
  [
    'an empty relayer, and a write that is first due much later',
    [FAULTS.relayer_unfunded, 0, 70],
    [FAULTS.write_late, 30, 70],
    [expired, 36, 70],
  ],
  ['a chain, and the first run that reads it', [FAULTS.chain_down, 0, 70], [unread(60), 30, 70]],
  ['a broken source, and a feed that becomes stale', [brokenSource, 0, 70], [FAULTS.read_late, 0, 70], [FAULTS.write_overdue, 50, 70]],
  ['a late write, its expiry and a queue', [FAULTS.write_late, 0, 70], [expired, 6, 70], [FAULTS.queue_delayed, 20, 70]],
  ['a late write, and the upload that it waits for', [FAULTS.write_late, 0, 70], [brokenUpload, 6, 70]],
  ['a late write, and a block that never becomes final', [FAULTS.write_late, 10, 70], [FAULTS.run_stuck, 8, 70]],
  ['late writes of two feeds on one chain', [twoLateWrites(BASE, 70, 30, 70), 0, 999]],
])('%s are one outage', (_, ...spans) => {
  expect(messagesOf(...spans)).toEqual([expect.stringContaining('alert'), expect.stringMatching(/^70 recovery/)])
})

test('a separate late write does not recover when its run fails too', () => {
  const streak = (sinceMs, nowMs) => (nowMs < sinceMs + 36 * MINUTE ? brokenMessage : expired)(sinceMs, nowMs)
  expect(messagesOf([streak, 0, 70], [FAULTS.write_late, 30, 70]).map((one) => one.split(' ', 2).join(' '))).toEqual([
    '0 alert',
    '32 alert',
    '70 recovery',
  ])
})

test('a source that breaks while messages fail sends an alert, although the streak of failed runs goes on', () => {
  const streak = (sinceMs, nowMs) => (nowMs < sinceMs + 30 * MINUTE ? brokenMessage : brokenSource)(sinceMs, nowMs)
  expect(messagesOf([streak, 0, 999], [FAULTS.read_late, 30, 999])).toEqual(['0 alert effect_failed', '32 alert run_late'])
})

test('a separate fault that comes and goes alerts once an hour', () => {
  const late = [10, 20, 30, 40, 50, 60].map((from) => [FAULTS.write_late, from, from + 5])
  expect(messagesOf([brokenMessage, 0, 999], ...late)).toEqual(['0 alert effect_failed', '12 alert write_late', '15 recovery write_late'])
})

test.each([
  ['late write', 120, 130, ['120 recovery write_late', '130 recovery http_server']],
  ['source', 130, 120, ['120 recovery http_server', '130 recovery write_late']],
])('a third fault takes the alert of the first after its cooldown, and the %s recovers first', (_, lateUntil, brokenUntil, recoveries) => {
  expect(messagesOf([brokenMessage, 0, 50], [FAULTS.write_late, 30, lateUntil], [brokenSource, 60, brokenUntil])).toEqual([
    '0 alert effect_failed',
    '32 alert write_late',
    '50 recovery effect_failed',
    '110 alert http_server',
    ...recoveries,
  ])
})

test('with three faults at once, each recovery is sent when its own fault ends', () => {
  const { recoveries } = scan(
    [
      [brokenMessage, 0, 50],
      [twoLateWrites(OTHER, 40, 10, 100), 30, 999],
    ],
    EVERY_MINUTE,
  )
  expect(recoveries.map(({ minute, code }) => `${minute} ${code}`)).toEqual(['50 effect_failed', '70 write_late', '130 write_late'])
})
