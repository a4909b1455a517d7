import { expect, test } from 'vitest'
import { addressOf } from '../../testing/stand-ins.fixture'
import { batchReportOf } from './module.fixture'
import { findBatches } from './signed-calls'

const reportOf = (node, slot) => ({ ...batchReportOf({}), node, slot })

test('a run’s calls are its reports to Safes, and each step’s ids are read once', () => {
  const feed = { ...reportOf('feed', 256), receiver: addressOf(1) }
  const { batches, slotOfEachStep } = findBatches([reportOf('list', 0), reportOf('list', 1), feed, reportOf('fee', 512)])
  expect(batches.map(({ slot }) => slot)).toEqual([0, 1, 512])
  expect(slotOfEachStep).toEqual([1, 512])
})
