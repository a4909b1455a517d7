import { expect, test } from 'vitest'
import { findProps } from '@/app/_client/browser.fixture'
import { FundButton } from '@/app/_features/wallet/fund-button'
import { AccountToFund, FundRelayer } from './account-to-fund'
import { settingTexts } from './setting-texts'

const paymentsOf = (tree) => findProps(tree, FundButton).map(({ to, wei, purpose }) => ({ to, wei, purpose }))

test.each([
  ['300', [{ to: '0x01', wei: 700n, purpose: 'setup' }]],
  ['1000', []],
  ['1001', []],
])('a setup that needs 1000 and has %s asks only for the rest', (balanceWei, payments) => {
  const account = { role: Object.keys(settingTexts.setup.roles)[0], address: '0x01', neededWei: '1000', balanceWei }
  expect(paymentsOf(AccountToFund({ account, chain: 'eip155:1', name: 'Ethereum', symbol: 'ETH' }))).toEqual(payments)
})

test.each([
  ['255', [{ to: '0x01', wei: 750n }]],
  ['1000', []],
  [null, []],
])('a relayer that should have 1000 and has %s is sent the rest, rounded up', (balanceWei, payments) => {
  expect(paymentsOf(FundRelayer({ chain: { relayer: { address: '0x01', targetWei: '1000', balanceWei } } }))).toEqual(payments)
})
