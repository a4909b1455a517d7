import { randomBytes } from 'node:crypto'
import { expect } from '@playwright/test'
import { createPublicClient, erc20Abi, http } from 'viem'
import { TEST_TOKEN } from '../../engine/contracts/sample-addresses'
import { findSeriousViolations } from '../accessibility'
import { serveSource } from '../receiver'
import { openEmpty } from './editor.fixture'
import { test } from './test.fixture'

const newAddress = () => `0x${randomBytes(20).toString('hex')}` as const

test('a list without ids is paid once in each round that its owner names', async ({ page }) => {
  const [ada, bob, cy] = [newAddress(), newAddress(), newAddress()]
  const salaries = `address,amount\n${ada},3000\n${bob},2500\n`
  const url = await serveSource(`${salaries}${cy},100\n${cy},50\n`)
  const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN), cacheTime: 0 })
  const balanceOf = (holder: `0x${string}`) =>
    chain.readContract({ address: TEST_TOKEN.address, abi: erc20Abi, functionName: 'balanceOf', args: [holder] })
  const balances = async () => (await Promise.all([ada, bob, cy].map(balanceOf))).map((units) => Number(units) / 1e6)
  const dialog = page.getByRole('dialog')
  const click = (name: string) => dialog.getByRole('button', { name, exact: true, disabled: false }).click()
  const runNow = () => page.getByRole('button', { name: 'Run now', disabled: false }).click()
  /** The list of earlier rounds is loaded when the dialog opens, and counts only final payments. */
  const openWithEarlierRound = (row: RegExp) =>
    expect(async () => {
      await page.keyboard.press('Escape')
      await runNow()
      await expect(dialog.getByRole('table', { name: 'Earlier rounds' })).toContainText(row, { timeout: 15_000 })
    }).toPass()

  await openEmpty(page)
  await page.getByRole('button', { name: 'Build step by step' }).click()
  await page.getByRole('button', { name: /^Pay a list/ }).click()
  await dialog.getByRole('textbox', { name: 'URL', exact: true }).fill(url)
  await click('Load')
  await dialog.getByRole('button', { name: /^None: I name each round/ }).click()
  for (const name of ['Use as recipient: address', 'Use as amount: amount']) await click(name)
  await expect(dialog).toContainText('Pays each “address” once in each round')
  await dialog.getByLabel('Allowance per day').fill('20000')
  await click('Confirm')

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  for (const name of ['Use a throwaway key', 'Sign and deploy', 'Use a test Safe']) await click(name)
  await expect(dialog.getByRole('status').locator('.bg-accent-solid')).toHaveText(['Open the deployment'])
  await dialog.getByRole('link', { name: 'Open the deployment' }).click()

  await runNow()
  await dialog.getByLabel('Name of the new round').fill('January')
  await click('Review the rows')
  await expect(dialog).toContainText('To pay: 5500 TEST in 2 rows')
  await expect(dialog.getByRole('row', { name: new RegExp(cy) })).toContainText('listed 2 times')
  expect(await findSeriousViolations(page)).toEqual([])
  await click('Sign and start the round')
  await expect.poll(balances, { timeout: 60_000 }).toEqual([3000, 2500, 0])

  await fetch(url, { method: 'PUT', body: `${salaries}${cy},150\n` })
  await openWithEarlierRound(/january.*5500 TEST in 2 rows/)
  await dialog.getByRole('radio', { name: 'Continue a round' }).click()
  expect(await findSeriousViolations(page)).toEqual([])
  await click('Review the rows')
  await expect(dialog.getByRole('row', { name: new RegExp(ada) })).toContainText('Already paid')
  await expect(dialog).toContainText('To pay: 150 TEST in 1 row')
  await click('Sign and continue the round')
  await expect.poll(balances, { timeout: 60_000 }).toEqual([3000, 2500, 150])

  await openWithEarlierRound(/january.*5650 TEST in 3 rows/)
  await dialog.getByLabel('Name of the new round').fill(' JANUARY ')
  await click('Review the rows')
  await expect(dialog).toContainText('Nothing is left to pay')
  await click('Back')
  await dialog.getByLabel('Name of the new round').fill('February')
  await click('Review the rows')
  await expect(dialog.getByRole('alert')).toContainText('Every row to pay repeats one of the round “january”.')
  await expect(dialog.getByRole('button', { name: 'Sign and start the round' })).toBeDisabled()
  await dialog.getByRole('checkbox').check()
  await click('Sign and start the round')
  await expect.poll(balances, { timeout: 60_000 }).toEqual([6000, 5000, 300])
})
