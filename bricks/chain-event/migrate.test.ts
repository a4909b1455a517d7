import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const hex = (text: string) => stringToHex(text, { size: 32 })

it('writes out the former defaults', () => {
  expect(migrate(storedAt(2, { chain: 'eip155:1' })).settings).toMatchObject({
    finality: 'finalized',
    event: expect.stringContaining('Transfer'),
  })
  expect(migrate(storedAt(3, { chain: 'eip155:1' }))).toEqual({ verdict: 'same', settings: { chain: 'eip155:1' } })
})

it('keeps the decimals that version 1 gave a tick', () => {
  const settings = { event: 'Swap(int256 amount0, int24 tick)', decimals: 6 }
  expect(migrate(storedAt(1, settings))).toEqual({ verdict: 'same', settings: { ...settings, decimalsOf: { tick: 6 } } })
  expect(migrate(storedAt(2, settings)).settings).toEqual(settings)
})

it.each([
  ['ETH, 42', `ETH, ${hex('42')}`],
  ['!= 7 and != true', `!= ${hex('7')} and != ${hex('true')}`],
  ['"42"', '"42"'],
])('keeps matching the bytes32 filter %s as text', (id, expected) => {
  const event = 'Set(bytes32 indexed id)'
  const { settings } = migrate(storedAt(3, { event, where: { id }, moreEvents: [{ events: event, where: { id } }] }))
  expect(settings).toMatchObject({ where: { id: expected }, moreEvents: [{ where: { id: expected } }] })
})
