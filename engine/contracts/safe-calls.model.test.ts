import { expect, test } from 'vitest'
import { minCountOf, shareOf } from './model-share.fixture'
import { checkSafeModel } from './safe-model.fixture'

test('in random sequences, a batch happens entirely or not at all, within its Safe’s grant, and once for each key', async () => {
  const results = await checkSafeModel(shareOf(120))
  const refusals = ['NotGranted', 'RulesDiffer', 'NotAllowed', 'OverAllowance', 'ShortOfFunds', 'TokenRefused', 'CallFailed']
  for (const result of ['ok', 'skipped', 'nested', ...refusals]) expect(results[result] ?? 0, result).toBeGreaterThanOrEqual(minCountOf(3))
  expect(results.ok).toBeGreaterThan(minCountOf(200))
})
