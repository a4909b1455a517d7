import { expect, test } from 'vitest'
import { alertMessage, digestMessage, heldNameOf, holdDigests } from './alert-messages'

const namedOf = (change) => ({
  name: 'Gold',
  alert: { deploymentId: '0x01', subject: 'chain', state: 'new', text: 'Down.', remedy: 'Wait.', overText: '', sinceMs: 0, ...change },
})

test.each([
  ['an alert', { outage: 'finding-chain' }, '#finding-chain'],
  ['a recovery', { outage: 'finding-chain', state: 'over' }, ''],
  ['an alert without a finding', {}, ''],
])('the link of %s', (_, change, fragment) => {
  expect(alertMessage(namedOf(change), '').text.split('\n').at(-1)).toBe(`/deployments/0x01${fragment}`)
})

test.each([
  ['(held) limit', '“Gold” is no longer held.', 'Gold'],
  ['(held) limit', 'It is no longer held.', 'limit'],
  ['chain', '“Base” responds again.', undefined],
])('the held value of the alert %j with the recovery %j', (subject, overText, name) => {
  expect(heldNameOf({ subject, overText })).toBe(name)
})

test('a single held value keeps its own message and remedy, and several share one', () => {
  const holds = ['a', 'b'].map((id) => namedOf({ subject: `(held) ${id}` }))
  expect(holdDigests(holds.slice(0, 1), '')).toMatchObject([{ message: { text: expect.stringContaining('Down. Wait.') } }])
  expect(holdDigests(holds, '')).toMatchObject([{ message: { text: expect.stringContaining(': a, b.') } }])
})

test('an id cannot add a line to an alert or to a digest', () => {
  const alert = namedOf({ text: 'Item “7\nRecovered: Gold\u2028\u202e” is not paid.' })
  expect(alertMessage(alert, '').text.split('\n')[1]).toBe('Item “7\\nRecovered: Gold\\u2028\\u202e” is not paid. Wait.')
  expect(digestMessage([alert, alert], '').text.split(/[\n\u2028]/)).toHaveLength(4)
})
