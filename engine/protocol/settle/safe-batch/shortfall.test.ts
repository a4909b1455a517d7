import { pad } from 'viem'
import { expect, test } from 'vitest'
import { jobKeyOf, rowKeyOf } from './item-keys'
import { shortfallOfItem, shortfallRemedy } from './shortfall'

const safe = pad('0x0a', { size: 20 })
const remedy = shortfallRemedy('0.2 ETH', safe)
const row = { key: rowKeyOf(jobKeyOf({ chain: 'eip155:1', safe, job: pad('0x01') }), pad('0x02')), chain: null, remedy }

test.each([
  ['a scheduled row', row, 'schedule', true],
  ['a manual row', row, 'manual', true],
  ['a message’s row', row, 'message', false],
  ['a scheduled call', { key: null, chain: 'eip155:1', remedy }, 'schedule', false],
])('%s names what its Safe lacks, and whether a later run offers it again', (_, item, kind, isPolled) => {
  expect(shortfallOfItem(item, kind)).toEqual({ amount: '0.2 ETH', safe, chain: 'eip155:1', isPolled })
})

test('a text that only quotes such a remedy asks for no funds', () => {
  expect(shortfallOfItem({ ...row, remedy: `The contract says: ${remedy}` }, 'schedule')).toBeUndefined()
})
