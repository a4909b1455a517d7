import { expect, test } from 'vitest'
import { whyExpired, whyUnconfirmed } from './why-expired'

test.each([
  [{ hasCause: false, hasTransaction: false }, /^Expired\. .*the engine or its database was down/, /^The next run.*longer validity/],
  [{ hasCause: false, hasTransaction: true }, /^Expired\.$/, /^Check that the engine was running/],
  [{ hasCause: true, hasTransaction: false }, /^Expired\.$/, /^Check the chain/],
])('the chain is only blamed for an expired report if an attempt failed: %o', (attempts, reason, remedy) => {
  expect(whyExpired('Expired.', attempts)).toMatchObject({ reason: expect.stringMatching(reason), remedy: expect.stringMatching(remedy) })
})

test('a report that expires while its chain cannot be read is not called undelivered', () => {
  const { reason, code } = whyUnconfirmed(1, 2, ' The node is down.')
  expect([code, reason]).toEqual(['settlement_expired', expect.stringMatching(/could not be asked.* The node is down\. The engine keeps/)])
})
