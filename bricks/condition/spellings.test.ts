import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const checksummed = '0xAb5801a7D398351b8bE11C439e05C5B3259aeC9B'
const address = checksummed.toLowerCase()
const mkr = stringToHex('MKR', { size: 32 })

it.each<[Value, string]>([
  [address, checksummed],
  [mkr, 'MKR'],
  ['MKR'.padEnd(32, '\0'), 'MKR'],
  [[{ to: address }], `[{ "to": "${checksummed}" }]`],
])('%j equals %s', async (left, right) => {
  expect((await runBrick(brick, { config: { operator: 'eq', right }, inputs: { left } })).outputs).toEqual({ true: true })
  expect((await runBrick(brick, { config: { operator: 'ne', right }, inputs: { left } })).outputs).toEqual({ false: true })
})

it('keeps ordinary text case-sensitive', async () => {
  expect((await runBrick(brick, { config: { operator: 'eq', right: 'mkr' }, inputs: { left: mkr } })).outputs).toEqual({ false: true })
})

it('accepts a wire of text beside bytes', () => {
  const inputs = { left: parseType('bytes(32)'), right: parseType('text') }
  expect(brick.check?.({ config: brick.config.parse({ operator: 'eq' }), inputs })).toEqual([])
})
