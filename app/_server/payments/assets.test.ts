import { zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import { loadAmountWriter } from './assets'

const CHAIN = 'eip155:1'
const [TOKEN, OTHER_TOKEN] = [`0x${'7c'.repeat(20)}`, `0x${'7d'.repeat(20)}`]
const paying = (asset, decimals, chain = CHAIN) => ({ chain, allowances: [{ asset, decimals }] })

test.each([
  ['those of the newest version, which has corrected them', [paying(TOKEN, 6), paying(TOKEN, 18)], TOKEN, 18, '1.5'],
  ['those of the newest version that pays the token', [paying(OTHER_TOKEN, 2), paying(TOKEN, 6), paying(TOKEN, 18)], TOKEN, 18, '1.5'],
  ['those on its own chain', [paying(TOKEN, 18, 'eip155:10'), paying(TOKEN, 6)], TOKEN, 18, '1.5'],
  ['the stored ones if no version pays the token', [], TOKEN, 3, '1500'],
  ['none if they were not stored either', [], TOKEN, null, null],
  ['18 for the chain’s coin', [], zeroAddress, null, '0.0000000000015'],
])('the decimals of an amount are %s', async (_, newestFirst, asset, decimals, amount) => {
  // Without an installation, no symbol is read from a chain.
  vi.stubEnv('DATABASE_URL', undefined)
  const writeAmount = await loadAmountWriter(newestFirst)
  expect(writeAmount(CHAIN, { asset, amount: '1500000', decimals })).toMatchObject({ amount, baseUnits: '1500000' })
})
