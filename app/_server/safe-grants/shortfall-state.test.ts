import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { shortfallRemedy } from '@/engine/server'
import { type ShortfallFacts, updateShortfall } from './shortfall-state'

const [safe, token] = [`0x${'5a'.repeat(20)}`, `0x${'7b'.repeat(20)}`] as const
const shortfall = { amount: '0.4 USDC', safe, chain: 'eip155:1', isPolled: true }
const holds = (balance: bigint) => ({ holding: { balance, decimals: 6, owed: 500_000n } })

function update(facts: Partial<ShortfallFacts>, needed?: Parameters<typeof shortfallRemedy>[2]) {
  const remedy = `${shortfallRemedy(shortfall.amount, safe, needed)} Other advice.`
  const found = updateShortfall({ shortfall, remedy }, { isTaken: false, isPaying: false, ...facts })
  return `${found.shortfall?.state} ${found.shortfall?.amount}: ${found.remedy}`
}

test.each<[string, Partial<ShortfallFacts>, RegExp]>([
  ['is funded exactly', holds(500_000n), /^funded .*: The Safe has been funded since. Do not send the amount again. Other advice.$/],
  ['is funded in part', holds(499_999n), /^short 0.000001 USDC: The Safe needs 0.000001 USDC more.* hold 0.5 of .* Other advice.$/],
  ['cannot be read', {}, /^undefined 0.4 USDC: The Safe needs 0.4 USDC more/],
  ['is emptied by a payment that is not final', { isPaying: true, ...holds(0n) }, /^paying .*: A later run .* final. Other advice.$/],
  ['has paid the row', { isTaken: true, ...holds(0n) }, /^undefined undefined: Other advice.$/],
])('a Safe that %s', (_, facts, text) => {
  for (const asset of [token, zeroAddress]) expect(update(facts, { asset, amount: '0.5' })).toMatch(text)
})

test('a balance is only stated if the needed one is unknown', () =>
  expect(update(holds(10n ** 9n))).toMatch(/^undefined 0.4 USDC: .* now holds 1000 USDC. .* Other advice.$/))
