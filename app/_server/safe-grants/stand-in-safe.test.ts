import { expect, test } from 'vitest'
import { revokeTransaction } from '@/engine/server'
import { needsFunds, setupCallsOf } from './stand-in-safe'

const account = { chain: 'c', safe: 'test', job: `0x${'11'.repeat(32)}` }
const files = [{ kind: 'revoke' }]

test.each([
  ['funds and grants a job in use', { state: 'not_granted', setup: ['grant'] }, ['funded', ['grant']]],
  ['never revokes a job in use', { files }, ['funded', []]],
  ['revokes an earlier job without funding it', { isInUse: false, files }, [[revokeTransaction(account.job)]]],
  ['leaves a revoked job alone', { isInUse: false }, [[]]],
  ['refuses a job that would get no setup file', { state: 'not_granted' }, ['funded', 'test_safe_unavailable']],
  ['refuses a job that it cannot read', { state: 'unknown', setup: ['grant'] }, ['funded', 'test_safe_unavailable']],
])('setting up test Safes %s', (_, fields, expected) => {
  const review = { account, state: 'granted', isInUse: true, files: [], findings: [], ...fields }
  const steps = needsFunds(review) ? ['funded'] : []
  try {
    steps.push(setupCallsOf(review))
  } catch ({ code }) {
    steps.push(code)
  }
  expect(steps).toEqual(expected)
})
