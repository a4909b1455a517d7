import { expect, it } from 'vitest'
import { labelOfSummary } from '@/app/_features/runs/status-labels'
import { toRunSummary } from './run-rows'

const row = { deployment: { name: 'Alert' }, reason: '', dueMs: 1n, createdMs: 1n, endedMs: 2n, retryingSinceMs: null }

it.each([
  ['settled', [], 'Sent'],
  ['settled', [{ slot: 0 }], 'Settled'],
  ['skipped', [], 'Skipped'],
])('a %s run with the settlements %j is listed as %s', (status, settlements, text) => {
  expect(labelOfSummary(toRunSummary({ ...row, status, settlements })).text).toBe(text)
})

it.each([
  [{ waitsFor: 'owner', retryingSinceMs: 5n }, { queued: true }],
  [{ waitsFor: 'effect_retry', retryingSinceMs: 5n }, { retryingSinceMs: 5 }],
  [{ turn: 'waiting', status: 'due' }, { queued: true }],
  [{ turn: 'waiting', status: 'skipped' }, {}],
])('a run is queued while it waits for its turn or its owner, and retrying only for a message (%#)', (fields, expected) => {
  const { queued, retryingSinceMs } = toRunSummary({ ...row, status: 'settling', settlements: [], ...fields })
  expect({ queued, retryingSinceMs }).toEqual(expected)
})
