import { expect, test } from 'vitest'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import { workOf } from '../../protocol/settle/payload/work'
import { addressOf } from '../testing/stand-ins.fixture'
import { ANY_SLOT, isCallOfReport, isUnsignedEnd, recalledUntilMs } from './record-calls'

const report = { chain: 'eip155:1', slot: 0, receiver: addressOf(7), payload: '0x1234' }

test.each([
  ['with the same slot and values', {}, true],
  ['in its slot, which cannot be read', { work: null }, true],
  ['on a Substrate chain', { work: null, slot: ANY_SLOT }, true],
  ['with other values', { work: workOf({ ...report, payload: '0x99' }) }, false],
  ['in another slot', { slot: 1 }, false],
])('whether a report explains a call %s', (_, call, isExplained) => {
  expect(isCallOfReport({ slot: 0, work: workOf(report), ...call }, report)).toBe(isExplained)
})

test.each([
  ['the fence has held', 'calls_held', true],
  ['was cancelled as a repeat', 'call_repeats', true],
  ['its owner has cancelled', 'run_cancelled', false],
  ['ended without a code', undefined, false],
])('whether a run that %s is known to have signed nothing', (_, code, isUnsigned) => {
  expect(isUnsignedEnd({ type: 'run.ended', data: { code } })).toBe(isUnsigned)
})

const gaps = [{ fromMs: 50, toMs: 100 }]

test.each([
  ['a restore', 50, gaps, 0, 100],
  ['no restore, if the version is newer than the backup', 51, gaps, 0, 0],
  ['a transfer', 0, [], 100, 100],
  ['a transfer that follows a restore', 0, gaps, 200, 200],
])('operators return the calls that they signed before %s', (_, createdMs, gaps, transferMs, signedMs) => {
  expect(recalledUntilMs({ terms: { validityMs: 10 }, version: { createdMs } }, gaps, transferMs)).toBe(signedMs + 10 + RESTORE_SKEW_MS)
})
