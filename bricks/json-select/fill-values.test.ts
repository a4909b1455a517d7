import { expect, it } from 'vitest'
import { parseLossless } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import jsonSelect from '.'

const last = { path: '$[*]', take: 'last' }

it.each([
  ['{"t":-999.0}', { path: '$.t' }, 'fill_value'],
  ['{"t":"-9999"}', { path: '$.t', fillValues: 'leave-out' }, 'fill_value'],
  ['{"t":-999}', { path: '$.t', fillValues: 'keep' }, '-999'],
  ['{"t":-999}', { path: '$.t', as: 'text' }, '-999'],
  ['{"t":9999}', { path: '$.t' }, '9999'],
  ['{"change":-99.99}', { path: '$.change' }, '-99.99'],
  ['{"change":-999}', { path: '$.change' }, 'fill_value'],
  ['[1.2,1.4,99.00]', { ...last, fillValues: 'leave-out' }, '1.4'],
  ['[12.6,-999]', last, 'fill_value'],
  ['[12.6,-999]', { ...last, fillValues: 'leave-out' }, '12.6'],
  ['[12.6,-999]', { ...last, take: 'all' }, ['12.6', '-999']],
  ['[-1200,300,-999]', last, '-999'],
])('%s with %j gives %j', async (text, config, expected) => {
  const result = await runBrick(jsonSelect, { config, inputs: { json: parseLossless(text) } }).then(
    ({ outputs }) => outputs.value,
    ({ code }) => code,
  )
  expect(result).toEqual(expected)
})
