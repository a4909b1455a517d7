import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { createPublicClient, erc20Abi, http } from 'viem'
import { TEST_TOKEN } from '../../engine/contracts/sample-addresses'
import { findSeriousViolations } from '../accessibility'
import { serveSource } from '../receiver'
import { openEmpty } from './editor.fixture'
import { test } from './test.fixture'

const newAddress = () => `0x${randomBytes(20).toString('hex')}` as const

test('a list is paid on the local chain in at most 15 actions from an empty canvas', async ({ page }) => {
  const [ada, bob] = [newAddress(), newAddress()]
  const url = await serveSource({
    payouts: [
      { invoice: 'inv-7', wallet: ada, due: '$120' },
      { invoice: 'inv-8', wallet: bob, due: '$75.50' },
      { invoice: 'inv-9', wallet: bob, due: '¥500' },
    ],
  })
  const hook = await serveSource({})
  await openEmpty(page)
  // Each click and each filled field counts as one action.
  let count = 0
  const act = (action: Promise<void>) => action.then(() => void count++)
  const dialog = page.getByRole('dialog')
  const click = (name: string) => act(dialog.getByRole('button', { name, exact: true, disabled: false }).click())

  await act(page.getByRole('button', { name: 'Build step by step' }).click())
  await act(page.getByRole('button', { name: /^Pay a list/ }).click())
  await act(dialog.getByRole('textbox', { name: 'URL', exact: true }).fill(url))
  await click('Load')
  await expect(dialog.getByRole('row', { name: /inv-8/ })).toContainText(bob)
  expect(await findSeriousViolations(page)).toEqual([])
  for (const name of ['Use as id: invoice', 'Use as recipient: wallet', 'Use as amount: due', 'USD (2 of 3 rows)']) await click(name)
  await expect(dialog.getByRole('row', { name: /inv-9/ })).toContainText('It is in “¥”, but the list was confirmed in USD.')
  await expect(dialog.getByLabel('Allowance per day')).toHaveValue('400')
  await act(dialog.getByLabel('Then tell me').fill(hook))
  expect(await findSeriousViolations(page)).toEqual([])
  await click('Confirm')

  await act(page.getByRole('button', { name: 'Deploy', exact: true }).click())
  await click('Use a throwaway key')
  await expect(dialog).toContainText('Test Safe: a stand-in, not Safe’s code')
  await expect(dialog.getByRole('list', { name: 'What you sign' })).toBeVisible()
  await expect(dialog.getByText(/still running/)).toBeHidden()
  await click('Sign and deploy')
  await click('Use a test Safe')
  await expect(dialog).not.toContainText(/Before you sign|You can sign anyway/)
  const primary = dialog.getByRole('status').locator('.bg-accent-solid')
  await expect(primary).toHaveText(['Start the first run'])
  await click('Start the first run')
  expect(count).toBeLessThanOrEqual(15)

  const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN), cacheTime: 0 })
  const balanceOf = (holder: `0x${string}`) =>
    chain.readContract({ address: TEST_TOKEN.address, abi: erc20Abi, functionName: 'balanceOf', args: [holder] })
  await expect.poll(() => Promise.all([ada, bob].map(balanceOf)), { timeout: 60_000 }).toEqual([120_000_000n, 75_500_000n])
  await expect(primary).toHaveText(['Open the deployment'])
  await dialog.getByRole('link', { name: 'Open the deployment' }).click()
  await expect(page.getByRole('button', { name: 'Review items' })).toBeVisible()
  await expect(page.getByRole('table', { name: 'Runs' })).toContainText(/Paid.*Sent a message/)
  await expect(page.getByRole('link', { name: /^View run/ })).toBeVisible()
  await expect(page.getByRole('list', { name: 'Safe permissions' }).getByText('Granted', { exact: true })).toBeVisible()
  await expect(page.getByText(/^Paid 195.5 TEST to 2 addresses · Did not pay 1 item/).first()).toBeVisible()
  await expect(page.getByText(/^Allowance (left: 204.5 of|refilled to) 400 TEST$/)).toBeVisible()

  await page.getByRole('tab', { name: 'Payments' }).click()
  const payments = page.getByRole('table', { name: 'Payments' })
  await expect(page.getByRole('region', { name: 'Total paid' })).toContainText(/^Total paid195.5 TEST2 paid, 1 unpaid/)
  await expect(payments.getByRole('row', { name: /inv-8/ })).toContainText(/75.5 TESTPaid0x/)
  await expect(payments.getByRole('row', { name: /inv-9/ })).toContainText(/Not paid.*confirmed in USD/)
  expect(await findSeriousViolations(page)).toEqual([])
  await page.getByRole('radio', { name: 'Paid', exact: true }).click()
  await expect(payments.getByRole('row', { name: /inv-/ })).toHaveCount(2)
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download CSV' }).click()])
  const [, ...lines] = readFileSync(await download.path(), 'utf8')
    .trimEnd()
    .split('\r\n')
  expect(lines.map((line) => line.split(',').slice(1, 7))).toEqual([
    ['inv-7', '', ada, 'TEST', '120', 'Paid'],
    ['inv-8', '', bob, 'TEST', '75.5', 'Paid'],
  ])

  await page.getByRole('tab', { name: 'Runs' }).click()
  await page.getByRole('row').filter({ hasText: 'Paid 195.5 TEST' }).getByRole('link').click()
  await expect(page.getByRole('row', { name: /^inv-8/ })).toContainText(/75.5 TESTPaid$/)
  await expect(page.getByRole('row', { name: /^inv-9/ })).toContainText('Not paid')
})
