import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import * as queries from '@/app/_client/use-query'
import { SafeNextStep } from './stand-in-safe'

const granted = { isTestSafe: true, state: 'granted' }

test.each([
  ['a granted test Safe', [granted], 'run'],
  ['a test Safe that has not granted one job', [granted, { ...granted, state: 'not_granted' }], 'setup'],
  ['a real Safe beside a test Safe', [granted, { state: 'not_granted' }], undefined],
  ['no known Safe', [], undefined],
])('a run is suggested only once test Safes alone pay: %s', (_, grants, next) => {
  const actions = vi.fn()
  vi.spyOn(queries, 'useQuery').mockReturnValue({ state: 'ready', data: { grants } })
  renderToStaticMarkup(<SafeNextStep id="d" actions={actions} />)
  expect(actions).toHaveBeenCalledWith(next)
})
