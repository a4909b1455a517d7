import { expect, test } from 'vitest'
import { draftOfConsumer, readConsumer, readLinkedConsumer } from './consumer-draft'

const blank = { kind: 'own', maxAgeMinutes: ' ', decimals: '', readsHistory: false }

test.each([
  [{ maxAgeMinutes: '', decimals: '' }, {}],
  [
    { maxAgeMinutes: '1.5', decimals: '0' },
    { maxAgeMs: 90_000, decimals: 0 },
  ],
  [
    { maxAgeMinutes: '60', decimals: '18', readsHistory: true },
    { maxAgeMs: 3_600_000, decimals: 18, readsHistory: true },
  ],
])('the typed answer %j is read, and shown again as it was', (typed, fields) => {
  const consumer = { kind: 'own', ...fields }
  expect(readConsumer({ ...blank, ...typed })).toEqual({ consumer })
  expect(draftOfConsumer(consumer)).toEqual({ ...blank, ...typed })
})

test.each([{ maxAgeMinutes: '0' }, { maxAgeMinutes: 'an hour' }, { decimals: '1.5' }])('%j is an error, and no answer', (typed) => {
  expect(readConsumer({ ...blank, ...typed })).toEqual({ error: expect.any(String) })
})

test.each([
  ['consumer.kind=aave', { kind: 'aave' }],
  ['consumer.kind=own&consumer.readsHistory=false', { kind: 'own' }],
  [
    'consumer.kind=own&consumer.maxAgeMs=5&consumer.decimals=0&consumer.readsHistory=true',
    { kind: 'own', maxAgeMs: 5, decimals: 0, readsHistory: true },
  ],
  ['consumer.kind=own&consumer.maxAgeMs=soon', undefined],
  ['', undefined],
])('a link with “%s” names its consumer only if it is well formed', (query, consumer) => {
  expect(readLinkedConsumer(new URLSearchParams(query))).toEqual(consumer)
})
