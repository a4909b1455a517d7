import { expect, it } from 'vitest'
import type { Json } from '..'
import { readResult } from './result'

const SECONDS = 1_893_456_000
const MS = SECONDS * 1000

const read = (returned: Json, output: string) => readResult(returned, { config: { output }, nowMs: 0 })

it.each<[string, Json, string]>([
  ['time', SECONDS, 'result'],
  ['time?', SECONDS, 'result'],
  ['list<record{end:time}>', [{ end: MS }, { end: SECONDS }], 'result[1].end'],
  ['price', { amount: '1', base: 'ETH', quote: 'USD', sources: ['a'], timeMs: SECONDS }, 'result.timeMs'],
])('refuses a %s that could be seconds', (output, returned, path) => {
  const sentence = `at ${path} is 2030-01-01T00:00:00Z as Unix seconds, but 1970-01-22T21:57:36Z as milliseconds`
  expect(() => read(returned, output)).toThrow(sentence)
})

it('refuses a Date that was made from seconds', () => {
  expect(() => read([new Date(SECONDS).toISOString()], 'list<time>')).toThrow('at result[0] is 2030-01-01T00:00:00Z as Unix seconds')
})

it('takes milliseconds, zero and dates', () => {
  expect(read([MS, 0, '1971-01-01T00:00:00.000Z'], 'list<time>')).toEqual([MS, 0, 31_536_000_000])
})
