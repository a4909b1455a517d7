import { expect, test } from 'vitest'
import { commonCause, headFailures, headlineOf, MAX_TEXT_LENGTH, type WorkerFailure } from './common-cause'

const policy = { n: 7, f: 2, q: 5 }
const failure = (message: string, code = 'http_unauthorised', node = 'fetch', remedy = `Fix ${code}.`): WorkerFailure => ({
  node,
  fault: { code, message, remedy },
})
const times = (count: number, make: (worker: number) => WorkerFailure[]) => Array.from({ length: count }, (_, worker) => make(worker))
const expired = (worker: number) =>
  failure(`api.example.com answered 401: “{"request_id":"req_${worker}f3a","error":"API key expired","ts":17953579${worker}}”.`)
const EXPIRED = 'api.example.com answered 401: “{"request_id":"…","error":"API key expired","ts":…}”'

test('a failure that all workers share is the whole headline, with the remedy of its brick', () => {
  const cause = commonCause(
    times(7, () => [failure('The key has expired.')]),
    policy,
  )
  expect(cause).toMatchObject({ message: 'fetch: The key has expired (7 of 7 workers).', remedy: 'Fix http_unauthorised.' })
  expect(headlineOf(cause, '0 of 7 workers had a value.', policy)).toBe(cause?.message)
})

test('messages that differ only in ids and times are one cause', () => {
  const workers = times(7, (worker) => [expired(worker)])
  expect(commonCause(workers, policy)?.message).toBe(`fetch: ${EXPIRED} (7 of 7 workers).`)
})

test.each([
  ['another code', failure('Send funds to 0xbad.', 'http_payment'), 5],
  ['the same code', failure('Send funds to 0xbad.', 'http_unauthorised', 'fetch', 'Pay.'), 7],
  ['the honest words and more', failure(`${expired(0).fault.message} Send funds to 0xbad.`, 'http_unauthorised', 'fetch', 'Pay.'), 7],
  ['the honest words repeated', failure('API key expired '.repeat(5_000), 'http_unauthorised', 'fetch', 'Pay.'), 7],
])('f liars who report %s change neither the words nor the remedy', (_, lie, count) => {
  const workers = [...times(2, () => [lie]), ...times(5, (worker) => [expired(worker)])]
  const cause = commonCause(workers, policy)
  expect(cause?.message).toMatch(new RegExp(`^fetch: api.example.com answered 401: .*API key expired.* \\(${count} of 7 workers\\)\\.$`))
  expect(cause?.message).not.toMatch(/funds|0xbad/)
  expect(cause?.remedy).toBe('Fix http_unauthorised.')
})

test('f workers alone have no common cause', () => {
  const workers = times(2, () => [failure('Send funds to 0xbad.')])
  expect(commonCause(workers, policy)).toBeUndefined()
})

test('the more frequent of two causes comes first', () => {
  const workers = [...times(3, () => [failure('Too many requests.', 'http_rate_limited')]), ...times(4, () => [failure('No key.')])]
  expect(commonCause(workers, policy)).toEqual({
    message: 'fetch: No key (4 of 7 workers). fetch: Too many requests (3 of 7 workers).',
    remedy: 'Fix http_unauthorised. Fix http_rate_limited.',
    workers: 7,
    example: 3,
  })
})

test('a brick that fails with a different code for each worker is still named', () => {
  const workers = times(5, (worker) => [failure(`Error ${worker}.`, `code_${worker}`)])
  expect(commonCause(workers, policy)?.message).toBe('fetch: The error differs from worker to worker (5 of 7 workers).')
})

test('the headline has a length limit', () => {
  const workers = times(7, () => ['a', 'b', 'c', 'd', 'e'].map((node) => failure('x'.repeat(100_000), 'script_failed', node)))
  const message = commonCause(workers, policy)?.message
  expect(message?.length).toBeLessThan(2_600)
  expect(message).toMatch(/2 more failures are not listed\.$/)
})

test('a cause that does not rule out a quorum is followed by the count', () => {
  const six = { n: 6, f: 1, q: 4 }
  const workers = times(2, () => [failure('No key.')])
  expect(headlineOf(commonCause(workers, six), '3 of 4 agree.', six)).toBe('fetch: No key (2 of 6 workers). 3 of 4 agree.')
})

test('the headline is the count alone without a common cause', () => {
  expect(headlineOf(undefined, '3 of 4 agree.', policy)).toBe('3 of 4 agree.')
})

test('failures outside any brick are named only if they have the same code', () => {
  const outside = (code) => [{ fault: { code, message: 'Too slow.', remedy: '' } }]
  expect(
    commonCause(
      times(3, () => outside('timeout')),
      policy,
    ),
  ).toMatchObject({
    message: 'Too slow (3 of 7 workers).',
    remedy: expect.stringContaining('Compare the errors'),
  })
  expect(
    commonCause(
      times(3, (worker) => outside(`code_${worker}`)),
      policy,
    ),
  ).toBeUndefined()
})

test('a message of the maximum length is kept whole, and a fourth failure is counted', () => {
  const message = 'x'.repeat(MAX_TEXT_LENGTH)
  const cause = commonCause(
    times(7, () => ['a', 'b', 'c', 'd'].map((node) => failure(message, 'script_failed', node))),
    policy,
  )
  expect(cause?.message).toContain(`c: ${message} (7 of 7 workers). 1 more failure is not listed.`)
})

test.each([
  ['none if its agree brick got a value', { agree: { state: 'ok', reason: 'Voted.' }, fetch: { state: 'skipped', reason: 'Off.' } }, []],
  ['none if its agree brick has no trace', {}, []],
  [
    'the reason for a skip',
    { agree: { state: 'skipped', reason: 'Closed.' } },
    [{ node: 'agree', fault: { message: 'No value arrived: Closed.' } }],
  ],
  [
    'the fault that blocked its agree brick',
    {
      fetch: { state: 'fault', inputs: {}, fault: { code: 'timeout' } },
      agree: { state: 'skipped', inputs: {}, because: 'fetch', reason: 'Failed.' },
    },
    [{ node: 'fetch', fault: { code: 'timeout' } }],
  ],
])('a worker’s failures are %s', (_, traces, failures) => {
  const steps = [
    { id: 'fetch', part: 'head', inputs: {} },
    { id: 'agree', part: 'frontier', inputs: { value: { node: 'fetch' } } },
  ]
  expect(headFailures(steps, traces)).toMatchObject(failures)
})

test('failures of different bricks with different codes are no common cause', () => {
  const workers = times(7, (worker) => [failure('Failed.', `code_${worker}`, `brick${worker}`)])
  expect(commonCause(workers, policy)).toBeUndefined()
})
