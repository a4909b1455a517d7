import { expect, it } from 'vitest'
import csv from './csv'
import jsonSelect from './json-select'
import { runBrick } from './kit/run-brick.fixture'
import xml from './xml'

const confirmed = (path: string, more = {}) => ({ confirmed: { value: { path, as: 'decimal' }, ...more } })

it.each([
  [csv, 'value', { column: 'Price' }],
  [csv, 'value', {}],
  [csv, 'value', confirmed('$[*].Price', { csv: { delimiter: 'comma', headerRow: 1 }, rows: { take: 'last' } })],
  [xml, 'value', { path: 'rates/usd' }],
  [xml, 'value', confirmed('$.rates.usd')],
  [jsonSelect, 'json', { path: '$.price' }],
  [jsonSelect, 'json', confirmed('$.price')],
])('the newest version of a reader says that a response is empty (%#)', async (brick, port, config) => {
  for (const text of ['', ' \r\n\n', '\ufeff'])
    await expect(runBrick(brick, { config, inputs: { [port]: text } })).rejects.toMatchObject({ message: 'The response is empty.' })
})
