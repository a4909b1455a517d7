import { expect, test } from 'vitest'
import { ACCEPTED, nodeDeps, verdictOf } from '../fake-deps.fixture'
import { feedBundle, payoutBundle, taskOf, withRun } from '../task.fixture'
import { checkNewestValues } from './check-newest-values'

test.each([
  ['a feed are refused', feedBundle, 'The owner has signed newer values, with action 6.'],
  ['a payment are accepted', payoutBundle, ACCEPTED],
])('after newer values, older ones for %s', async (_, bundle, verdict) => {
  const [task, deps] = [taskOf('named', bundle), nodeDeps()]
  const enter = (nonce: number) => verdictOf(checkNewestValues(withRun(task, { act: { act: { nonce, values: [] } } }), bundle, deps))
  expect([await enter(6), await enter(5), await enter(6), await enter(7)]).toEqual([ACCEPTED, verdict, ACCEPTED, ACCEPTED])
})
