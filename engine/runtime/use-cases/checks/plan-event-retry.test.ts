import { expect, test } from 'vitest'
import { planEventRetry } from './plan-event-retry'

test.each([
  ['a missed payday', true, null, 'must name'],
  ['a scheduled run that cannot be retried', false, null, 'cannot be retried'],
  ['a message', true, 'passed', 'cannot be retried'],
])('why an act without a payday does not retry %s', async (_, canRetry, turn, why) => {
  const store = { itemState: async () => ({ closedAs: null, canRetry }), run: async () => ({ deploymentId: '0x01', input: {}, turn }) }
  await expect(planEventRetry({ store }, { deployment: { id: '0x01' } }, {})).rejects.toThrow(why)
})
