import { expect, test, vi } from 'vitest'
import { warnOfPlainChannel } from './checklist'
import { readConsumerOption } from './read-consumer'

test.each<[Parameters<typeof warnOfPlainChannel>[0], number]>([
  [{ channel: 'webhook', url: 'http://hooks.invalid/key' }, 1],
  [{ channel: 'email', security: 'none' }, 1],
  [{ channel: 'email' }, 0],
  [{ channel: 'slack', url: 'https://hooks.invalid/key' }, 0],
  [{ channel: 'webhook', url: 'http://127.0.0.1:8080/key' }, 0],
  [{ channel: 'webhook', url: '{secret:HOOK}' }, 0],
])('the alert channel %j gets %i warnings', (channel, count) => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {})
  warnOfPlainChannel(channel)
  expect(printed.mock.calls).toEqual(Array(count).fill([expect.stringContaining('sent unencrypted')]))
})

test.each([
  ['none', null],
  ['aave', { kind: 'aave' }],
  ['own,max-age=2h,decimals=18,history=full', { kind: 'own', maxAgeMs: 7_200_000, decimals: 18, readsHistory: true }],
])('--consumer %s records %j', (text, consumer) => expect(readConsumerOption(text)).toEqual(consumer))

test.each(['bank', 'own,max-age=soon', 'own,max-age=1h or 2h', 'own,decimals=', 'own,history=short', 'aave,decimals=8'])(
  '--consumer %s is refused',
  (text) => expect(() => readConsumerOption(text)).toThrow(/^--consumer/),
)
