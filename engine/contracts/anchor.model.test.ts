import { expect, test } from 'vitest'
import { checkModel } from './model.fixture'
import { minCountOf, shareOf } from './model-share.fixture'

test('in random sequences, each step takes effect exactly when the model says so', async () => {
  const effects = await checkModel(shareOf(200))
  for (const step of ['handOver', 'write', 'call', 'move']) expect(effects[step], step).toBeGreaterThan(minCountOf(20))
})
