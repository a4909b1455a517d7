import { expect, test } from 'vitest'
import { runKindSchema } from '../../protocol/record/run-status'
import { OLDEST_DUE_MS } from '../../protocol/schedule/due'
import { waitLimitMs } from './postpone'

const QUEUED = ['message', 'event', 'block', 'call_retry', 'event_retry']

test.each(runKindSchema.options)('only a queued run waits for longer than a report is valid: %s', (kind) => {
  expect(waitLimitMs({ kind, dueMs: 1, createdMs: 2 }, 10)).toBe(QUEUED.includes(kind) ? 1 + OLDEST_DUE_MS : 12)
})
