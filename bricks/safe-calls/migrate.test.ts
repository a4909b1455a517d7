import { stringToHex } from 'viem'
import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const [TOKEN, OTHER] = [`0x${'70'.repeat(20)}`, `0x${'71'.repeat(20)}`]
const LIST = { job: 'payouts', forEach: true, idField: 'id', calls: [{ action: 'transfer', contract: TOKEN, decimals: 6 }] }

it.each([
  [LIST, [], 'reinterpreted'],
  [{ job: 'rent' }, ['delivered'], 'same'],
  [{ job: 'rent' }, ['summary'], 'reinterpreted'],
])('judges version 1 (%#) by whether it pays a list or has a wired summary', (settings, wired, verdict) => {
  expect(migrate(storedAt(1, settings, { wired }))).toMatchObject({ verdict, settings })
})

it('removes another token that version 2 confirmed as the currency', () => {
  const amounts = [{ field: 'amount', token: TOKEN, decimals: 6 }]
  const confirmed = (currency: string[]) => ({
    ...LIST,
    confirmedList: { chain: 'eip155:31337', id: 'id', fields: ['to'], amounts, currency, idCase: 'lower' },
  })
  expect(migrate(storedAt(2, confirmed(['USD', OTHER])))).toMatchObject({ verdict: 'reinterpreted', settings: confirmed(['USD']) })
  expect(migrate(storedAt(2, confirmed(['USD'])))).toMatchObject({ verdict: 'same', settings: confirmed(['USD']) })
})

it.each([
  ['42', stringToHex('42', { size: 32 })],
  ['"ETH"', stringToHex('"ETH"', { size: 32 })],
  ['ETH', 'ETH'],
])('keeps the bytes that the Safe has granted for the fixed bytes32 %s', (id, expected) => {
  const calls = [{ action: 'function', signature: 'set(bytes32 id)', args: { id } }]
  expect(migrate(storedAt(2, { calls }))).toMatchObject({ verdict: 'same', settings: { calls: [{ args: { id: expected } }] } })
})
