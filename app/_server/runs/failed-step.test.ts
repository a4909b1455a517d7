import { expect, test } from 'vitest'
import { failedStepOf } from './failed-step'

const content = {
  plan: { steps: ['fetch', 'select', 'first', 'second', 'notify'].map((id) => ({ id })) },
  settlements: [
    { node: 'first', slot: 0 },
    { node: 'second', slot: 1 },
  ],
}
const blamed = (part: Partial<Parameters<typeof failedStepOf>[1]>) => failedStepOf(content, { reason: '', slots: [], effects: [], ...part })

test('the step is the one that the reason names, whose write was not delivered, or whose message was given up', () => {
  expect(blamed({ reason: 'select: Nothing matches “price” (7 of 7 workers). fetch: It timed out.' })).toBe('select')
  expect(blamed({ reason: 'The call reverted. fetch: locked', slots: [257] })).toBe('second')
  expect(blamed({ effects: [{ step: 'notify', status: 'failed' }] })).toBe('notify')
  expect(blamed({ reason: 'Error: No worker responded.' })).toBeUndefined()
})
