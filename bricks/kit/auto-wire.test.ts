import { expect, it } from 'vitest'
import { markPaymentInputs, mayAutoWire } from './auto-wire'

it.each([
  ['a brick that does not write', undefined, { to: 'address' }, []],
  ['a feed', { feed: () => ({}) }, { amount: 'decimal' }, []],
  ['an answer', { answers: () => 'functions' }, { amount: 'decimal' }, []],
  ['a call with a plain number', {}, { price: 'decimal' }, []],
  ['a call with an address', {}, { run: 'signal', to: 'address', size: 'decimal' }, ['to', 'size']],
  ['a call with an amount', {}, { tokenAmount: 'decimal' }, ['tokenAmount']],
  ['an extrinsic with a number', { extrinsic: () => ({}) }, { value: 'decimal' }, ['value']],
  ['a call from a Safe', { account: () => ({}) }, { run: 'signal', onceId: 'text', items: 'any' }, ['onceId']],
])('marks the payment inputs of %s', (_, settle, types, expected) => {
  const inputs = Object.fromEntries(Object.entries(types).map(([name, type]) => [name, { title: name, accepts: [type] }]))
  expect(Object.entries(markPaymentInputs({ settle }, inputs)).flatMap(([name, { isPayment }]) => (isPayment ? name : []))).toEqual(
    expected,
  )
})

it.each([
  ['price', 'amount', undefined, true],
  ['price', 'amount', true, false],
  ['amount', 'amount', true, true],
  ['value', 'value', true, false],
])('wires %s to %s (of a payment: %s) by itself: %s', (output, input, isPayment, expected) => {
  expect(mayAutoWire(output, input, { isPayment })).toBe(expected)
})
