import { expect, test, vi } from 'vitest'
import * as due from '../../../protocol/schedule/due'
import * as bundles from '../../../workflow/bundle/make-bundle'
import * as since from '../../recovery/watermark'
import { OPERATOR_TERMS } from '../../testing/stand-ins.fixture'
import { planLosses } from './plan-losses'

test.each([
  ['a schedule', {}, 7],
  ['a block trigger', { watch: { kind: 'block' } }, undefined],
  ['a webhook', { delivery: {} }, undefined],
])('from when the recovery of %s looks for missed paydays', async (_, trigger, fromMs) => {
  vi.spyOn(bundles, 'readBundle').mockReturnValue({ content: { plan: { steps: [] }, settlements: [] } })
  vi.spyOn(due, 'triggerOf').mockReturnValue(trigger)
  vi.spyOn(since, 'lostSinceMs').mockReturnValue(7)
  const losses = await planLosses({ store: { ciphertexts: async () => [] } }, { deployment: {} }, OPERATOR_TERMS, [], false)
  expect(losses.paydaysFromMs).toBe(fromMs)
})
