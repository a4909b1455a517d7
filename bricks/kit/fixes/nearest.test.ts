import { expect, it } from 'vitest'
import { nearest } from './nearest'

const settings = ['digits', 'rounding', 'timeoutMs', 'timeZone', 'as', 'maxDispersion', 'unit']

it.each([
  ['digts', 'digits'],
  ['Digits', 'digits'],
  ['digist', 'digits'],
  ['time_zone', 'timeZone'],
  ['timezone', 'timeZone'],
  ['timeout', 'timeoutMs'],
  ['units', 'unit'],
  ['maxdisperson', 'maxDispersion'],
])('%s is near %s', (word, near) => {
  expect(nearest(word, settings)).toBe(near)
})
it.each(['', 'a', 'is', 'colour', 'value', 'time'])('“%s” is near nothing that could be meant', (word) => {
  expect(nearest(word, ['digits', 'rounding', 'as'])).toBeUndefined()
})
