import { expect, test } from 'vitest'
import { addressOf } from '../testing/stand-ins.fixture'
import { findWorkers } from './lost-sets'

test('no simulated worker is searched for a set in which any member is an operator', async () => {
  const store = { operator: async (address) => (address === addressOf(2) ? {} : null) }
  expect(await findWorkers({ store }, [1, 2].map(addressOf))).toEqual([])
})
