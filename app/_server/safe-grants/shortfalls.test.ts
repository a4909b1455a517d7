import { expect, test } from 'vitest'
import { shortfallOfItem } from './shortfalls'

const safe = `0x${'5a'.repeat(20)}`
const chain = 'eip155:1'
const item = { runId: '0x01', slot: 600_000, cause: 'safe_short_of_funds', remedy: 'Other advice.' }
const safesWith = (found: object, isPaying = false) => [
  { chain, safe, amount: '4 ETH', items: [{ runId: '0x01', slot: 600_000, isPolled: true, isPaying }], ...found },
]

test.each([
  [{ state: 'short' }, false, { state: 'short' }, `The Safe needs 4 ETH more. Send that to ${safe}.`],
  [{ state: 'funded' }, false, { state: 'funded' }, 'The Safe has been funded'],
  [{ balance: '1 ETH' }, false, { balance: '1 ETH' }, 'It holds 1 ETH.'],
  [{}, false, {}, 'Its balance could not be read.'],
  [{ state: 'short' }, true, { state: 'paying' }, 'Send no more funds for it.'],
])('an item of a Safe with %j (being paid: %s) has %j', (found, isPaying, fields, sentence) => {
  const { shortfall, remedy } = shortfallOfItem(item, safesWith(found, isPaying))
  expect(shortfall).toEqual({ amount: '4 ETH', safe, chain, isPolled: true, ...fields })
  expect(remedy).toContain(sentence)
  expect(remedy).toMatch(/\. Other advice\.$/)
})

test('another item of that deployment asks for no funds', () => {
  expect(shortfallOfItem({ ...item, slot: 600_001 }, safesWith({ state: 'short' }))).toBeUndefined()
})
