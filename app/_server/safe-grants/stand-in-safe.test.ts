import { expect, test, vi } from 'vitest'
import { revokeTransaction } from '@/engine/server'
import { stubInstallation } from '../testing/stand-ins.fixture'
import * as grants from './check-grants'
import { setUpTestSafes } from './stand-in-safe'

const account = { chain: 'c', safe: 'test', job: `0x${'11'.repeat(32)}` }
const files = [{ kind: 'revoke' }]

test.each([
  ['funds and grants a job in use', { state: 'not_granted', setup: ['grant'] }, ['funded', ['grant']]],
  ['never revokes a job in use', { files }, ['funded', []]],
  ['revokes an earlier job without funding it', { isInUse: false, files }, [[revokeTransaction(account.job)]]],
  ['leaves a revoked job alone', { isInUse: false }, [[]]],
  ['refuses a job that would get no setup file', { state: 'not_granted' }, ['funded', 'test_safe_unavailable']],
  ['refuses a job that it cannot read', { state: 'unknown', setup: ['grant'] }, ['funded', 'test_safe_unavailable']],
  ['does nothing for a real Safe', { account: { ...account, safe: 'real' }, setup: ['grant'] }, ['test_safe_unavailable']],
])('setting up test Safes %s', async (_, review, expected) => {
  const steps = []
  const reviews = [{ account, state: 'granted', isInUse: true, files: [], findings: [], ...review }]
  vi.spyOn(grants, 'checkGrants').mockImplementation(async (_, { isFresh }) => ({ reviews: isFresh ? reviews : [] }))
  stubInstallation({
    chains: new Map([['c', { settings: {} }]]),
    isTestSafe: (_, safe) => safe === 'test',
    fundTestSafe: async () => steps.push('funded'),
    callFromTestSafe: async (_chain, _safe, calls) => steps.push(calls),
  })
  await setUpTestSafes({ params: { id: '0x01' } }).catch(({ code }) => steps.push(code))
  expect(steps).toEqual(expected)
})
