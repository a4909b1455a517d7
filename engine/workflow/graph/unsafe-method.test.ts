import { expect, it } from 'vitest'
import { graphOf } from '../compile/safe-calls.fixture'
import { unsafeMethodOf } from './unsafe-method'

const request = (method?: string) => ({ url: 'https://api.test/', ...(method && { method }) })

it.each([
  ['http-fetch@6', request(), undefined],
  ['http-fetch@6', request('GET'), undefined],
  ['http-fetch@6', request('HEAD'), undefined],
  ['http-fetch@6', request('POST'), 'POST'],
  ['sources@2', { sources: [{ request: request('GET') }, { request: request('PUT') }] }, 'PUT'],
  ['http-send@1', request('POST'), undefined],
])('finds the method with which %s may change something while it reads: %j', (brick, settings, method) => {
  expect(unsafeMethodOf(graphOf({ read: [brick, settings] }, []))).toBe(method)
})
