import { expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import * as owed from '../../protocol/paydays/owed-writes'
import * as due from '../../protocol/schedule/due'
import * as bundles from '../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { payoutBundle } from '../member/task.fixture'
import { readBundleStart } from './bundle-start'

test.each([0, 1, 2])('a bundle with %i owed payments has paydays if it has any', (count) => {
  vi.spyOn(owed, 'owedWritesOf').mockReturnValue(Array(count).fill({}))
  expect(readBundleStart(payoutBundle.text, payoutBundle.id, catalogueOf(bricks)).hasPaydays).toBe(count > 0)
})

test.each([true, false])('the trigger is planned with a write that declares paydays: %s', (isDeclared) => {
  const catalogue = catalogueOf([{ ...bricks[0], id: 'pay', version: 1, settle: { paydayInput: (config) => config.isDeclared } }])
  const steps = [{ id: 'pay', brick: 'pay', version: 1, part: 'tail', config: { isDeclared }, inputs: {} }]
  vi.spyOn(bundles, 'readBundle').mockReturnValue({ content: { ...payoutBundle.content, settlements: [], plan: { steps } } })
  const planned = vi.spyOn(due, 'triggerOf').mockReturnValue(null)
  readBundleStart('', '', catalogue).triggerFor('0x01')
  expect(planned.mock.lastCall[0].plan.steps).toEqual(isDeclared ? steps : [])
})
