import { expect, test, vi } from 'vitest'
import { answerApi, mountHook } from '@/app/_client/browser.fixture'
import { SafeNextStep } from './stand-in-safe'

const granted = { isTestSafe: true, state: 'granted' }

test.each([
  ['a granted test Safe', [granted], 'run'],
  ['a test Safe that has not granted one job', [granted, { ...granted, state: 'not_granted' }], 'setup'],
  ['a real Safe beside a test Safe', [granted, { state: 'not_granted' }], undefined],
  ['no known Safe', [], undefined],
])('a run is suggested only once test Safes alone pay: %s', async (_, grants, next) => {
  const actions = vi.fn()
  answerApi({ getSafeGrants: { grants } })
  await mountHook(() => SafeNextStep({ id: 'd', actions }))
  expect(actions).toHaveBeenLastCalledWith(next)
})
