import { expect, test } from 'vitest'
import { isSearchedFor, newFailuresOf, resendRuleOf, retryOfHold } from './follow-reports'

const outOfGas = { code: 'delivery_reverted', revert: { kind: 'out_of_gas' } }
const failedAs = (code) => ({ state: 'failed', failure: { code } })

test.each([
  ['has reverted', { code: 'delivery_reverted', sent: true }, 'allowed'],
  ['was held', { code: 'calls_held' }, 'allowed'],
  ['ran out of gas in a simulation', { ...outOfGas, sent: false }, 'unless_kept'],
  ['ran out of gas in a block', { ...outOfGas, sent: true }, 'never'],
  ['was held as a repeat', { code: 'call_repeats' }, 'never'],
  ['was refused as a possible repeat', { code: 'call_not_repeated' }, 'never'],
  ['has another call in its slot', { code: 'call_differs' }, 'never'],
  ['cannot be compared', { code: 'call_unverified' }, 'never'],
  ['lacks signatures', { code: 'attestation_shortfall' }, 'never'],
])('whether the engine sends a call again that %s', (_, failure, rule) => {
  expect(resendRuleOf(failure)).toBe(rule)
})

test('a call that the fence still holds waits, and one that turns out to be a repeat is reopened', () => {
  expect([retryOfHold({ code: 'calls_held' }), retryOfHold({ code: 'call_repeats' })]).toEqual(['later', 'now'])
})

test.each([
  ['that is pending', { state: 'pending' }, false],
  ['whose slot is taken', failedAs('call_differs'), false],
  ['that could not be compared', failedAs('call_unverified'), true],
  ['that has expired', { state: 'expired' }, true],
])('whether the chain is asked for the delivery of a call %s', (_, slot, isSearched) => {
  expect(isSearchedFor(slot)).toBe(isSearched)
})

test.each([
  ['still cannot be compared', { failure: { code: 'call_unverified' } }, []],
  ['now compares as another', { failure: { code: 'call_differs' } }, [{ type: 'settlement.failed', data: { code: 'call_differs' } }]],
  ['now compares as the same', { hash: '0x01' }, []],
])('the new failures of an unverified call that %s', (_, found, events) => {
  expect(newFailuresOf(failedAs('call_unverified'), found)).toEqual(events)
})
