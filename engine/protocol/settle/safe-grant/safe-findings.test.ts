import { expect, test } from 'vitest'
import { findUnstatedDecimals, findWrongSettings } from './safe-findings'

const account = { allowances: [{ asset: 'token', decimals: 6 }] }

test.each([
  [{ decimals: 6 }, []],
  [{ decimals: 18 }, ['10^12 times too small']],
  [{ decimals: 2 }, ['10^4 times too large']],
  [{ decimals: null }, ['sent as 1000000 base units']],
  [{ decimals: null, balance: null }, ['not an ERC-20 token']],
])('a setting of 6 decimals for a token with %j gives %j', (token, texts) => {
  const facts = {
    assets: [
      { asset: 'token', balance: 1n, ...token },
      { asset: 'other', balance: 1n, decimals: null },
    ],
    targets: [],
  }
  const found = [...findWrongSettings(account, facts), ...findUnstatedDecimals(account, facts)]
  expect(found.map(({ message }) => message)).toEqual(texts.map((text) => expect.stringContaining(text)))
})
