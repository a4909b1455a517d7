import { expect, test } from 'vitest'
import { runKindSchema } from '../../protocol/record/run-status'
import { judgePrunedRun } from './park-event'

test.each(runKindSchema.options)('if its state is pruned, only an event is parked, and only its retry is refused: %s', (kind) => {
  expect(judgePrunedRun(kind)).toBe({ event: 'parked', event_retry: 'refused' }[kind])
})
