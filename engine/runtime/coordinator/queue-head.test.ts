import { expect, test } from 'vitest'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import { endOfConflict, explainMismatch } from './queue-head'

test.each([
  ['webhook dedupe call', undefined],
  ['webhook perform-once call', 'Its Perform once makes the call if it is due.'],
])('why an upgrade to “%s” refuses a waiting retry: %s', (text, reason) => {
  const { content, terms } = workflowOf(text)
  expect(explainMismatch({ catalogue }, { bundle: { content }, terms }, { kind: 'call_retry', triggerKey: 'retry/1' })).toBe(reason)
})

test.each([
  [false, {}],
  [true, { openItems: [] }],
])('a refused retry keeps its item unless it is superseded: %s', (isSuperseded, change) => {
  const why = expect.objectContaining({ code: 'retry_refused', reason: 'A later run has signed it.' })
  expect(endOfConflict({ reason: 'A later run has signed it.', isSuperseded })).toEqual({ why, change })
})
