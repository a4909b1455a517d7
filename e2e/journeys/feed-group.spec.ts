import { expect, type Locator } from '@playwright/test'
import { createTestClient, type Hex, http, parseAbi, parseEther, publicActions, walletActions } from 'viem'
import { findSeriousViolations } from '../accessibility'
import { callApi } from '../api.fixture'
import { test } from './test.fixture'

const CONTROLLER = `0x${'c1'.repeat(20)}` as const
const AGGREGATOR = parseAbi(['function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)'])

test('a new user gets 20 feeds from one transaction in at most 8 actions, and their controller freezes them', async ({ page }) => {
  const chain = createTestClient({ mode: 'anvil', transport: http(process.env.PHAT_E2E_CHAIN), pollingInterval: 200 })
    .extend(publicActions)
    .extend(walletActions)
  const dialog = page.getByRole('dialog')
  const table = page.getByRole('table', { name: 'Feeds' })
  const group = page.getByRole('region', { name: 'Feed group' })

  await page.goto('/')
  let actions = 0
  function click(target: Locator) {
    actions++
    return target.click()
  }
  await click(page.getByRole('navigation').getByRole('link', { name: 'Templates', exact: true }).first())
  await click(page.getByRole('button', { name: /^Show all \d+: Put a price on chain/ }))
  await click(page.getByRole('link', { name: 'Many demo feeds', exact: true }))
  await click(page.getByRole('button', { name: 'Deploy', exact: true, disabled: false }))
  await click(dialog.getByRole('button', { name: 'Use a throwaway key' }))
  // These steps do not count, because only the freeze needs a controller and a consumer.
  await dialog.getByRole('heading', { name: 'Advanced' }).click()
  await dialog.getByRole('textbox', { name: /^Controller on/ }).fill(CONTROLLER)
  await dialog.getByRole('radio', { name: 'Aave v3' }).click()
  await expect(dialog.getByRole('cell', { name: 'Group, 16 rounds (selected)' })).toBeVisible()
  await click(dialog.getByRole('button', { name: 'Sign and deploy', disabled: false }))
  await click(dialog.getByRole('link', { name: 'Open the deployment' }))
  expect(actions).toBeLessThanOrEqual(8)
  await expect(table.getByText('Up to date')).toHaveCount(20)
  expect(await findSeriousViolations(page)).toEqual([])

  const id = new URL(page.url()).pathname.slice(-66)
  const settledRuns = async () => (await callApi(page.request, `runs?deployment=${id}&status=settled`)).runs
  await expect.poll(settledRuns).not.toEqual([])
  const run = await callApi(page.request, `runs/${(await settledRuns()).at(-1).id}?traces=false`)
  expect(run.settlements).toMatchObject([{ feeds: Array(20).fill({ outcome: 'written' }) }])

  await table.getByRole('button', { name: /^SOL/ }).click()
  await expect(page.getByRole('img', { name: /^Settled values, SOL/ })).toBeVisible()
  const { address } = run.settlements[0].feeds.find(({ description }: { description: string }) => description.startsWith('SOL'))
  await page.getByRole('link', { name: 'Use this feed' }).click()
  await expect(page.getByRole('tabpanel', { name: 'Solidity' })).toContainText(address, { ignoreCase: true })

  await group.getByRole('button', { name: 'Freeze' }).click()
  await expect(dialog.getByText(/^Aave v3 goes on using the last value.*Pause the market too/)).toBeVisible()
  const to = (await dialog.getByText(/^0x[0-9a-f]{40}$/).textContent()) as Hex
  const data = (await dialog.getByText(/^0x[0-9a-f]{72}$/).textContent()) as Hex
  await chain.impersonateAccount({ address: CONTROLLER })
  await chain.setBalance({ address: CONTROLLER, value: parseEther('1') })
  await chain.waitForTransactionReceipt({ hash: await chain.sendTransaction({ account: CONTROLLER, to, data, chain: null }) })
  await expect(dialog.getByText('The group is frozen.')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(table.getByText('Frozen')).toHaveCount(20)
  await expect(page.getByRole('status').filter({ hasText: 'is frozen' }).getByRole('button', { name: 'Unfreeze' })).toBeVisible()
  await expect(group.getByRole('button', { name: 'Unfreeze' })).toBeVisible()

  // A frozen feed keeps its value, so the page and the chain cannot differ by a newer write.
  const [, answer] = await chain.readContract({ address, abi: AGGREGATOR, functionName: 'latestRoundData' })
  const shown = await page.locator('[data-feed-value] [data-exact]').getAttribute('data-exact')
  expect(BigInt(shown?.replace('.', '') ?? 0)).toBe(answer)
  await callApi(page.request, `operator/deployments/${id}/close`, { reason: 'The test has ended.' })

  await page.goto(`/runs/${run.id}`)
  await expect(table.getByText('Written')).toHaveCount(20)
  await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
})
