import { expect } from '@playwright/test'
import { blockRequests } from './block-requests.fixture'
import { waitSaved } from './editor.fixture'
import { test } from './test.fixture'

test('a reload keeps a half-answered guide, its result, a draft and a first edit', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  const cards = page.locator('.react-flow__node')

  await test.step('the guide returns with its list and answers, and its result is saved', async () => {
    await page.goto('/w/new')
    for (const name of ['Build step by step', /^Pay a list/, 'Use the demo list']) await button(name).click()
    const tell = page.getByRole('dialog').locator('input[inputmode=url]').last()
    await expect(page.getByText('inv-1041').first()).toBeVisible()
    await tell.fill('https://team.example.com/paid')
    await page.reload()
    await expect(page.getByText('inv-1041').first()).toBeVisible()
    await expect(tell).toHaveValue('https://team.example.com/paid')
    for (const name of [/^id: /, /^address: /, /^amount: /]) if (await button(name).isVisible()) await button(name).click()
    await button('Confirm').click()
    await waitSaved(page)
    const count = await cards.count()
    await page.reload()
    await expect(cards).toHaveCount(count)
  })

  await test.step('a sentence returns, both before and after it is drafted', async () => {
    await page.goto('/w/new')
    const text = 'write ETH/USD to a feed every 7 minutes'
    await page.getByRole('textbox', { name: 'Say what you want' }).fill(text)
    await page.reload()
    await expect(page.getByRole('textbox', { name: 'Say what you want' })).toHaveValue(text)
    await button('Draft').click()
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(text)
    await page.reload()
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(text)
  })

  await test.step('the first edit of a template returns, although the server has not created the workflow', async () => {
    await page.goto('/w/new?template=eth-usd-demo')
    const allowCreating = await blockRequests(page, '**/api/v1/workflows')
    await page.locator('.react-flow__node[data-id="deviation"]').click()
    const count = await cards.count()
    await page.keyboard.press('Delete')
    await expect(cards).toHaveCount(count - 1)
    await page.reload()
    allowCreating()
    await waitSaved(page)
    await expect(cards).toHaveCount(count - 1)
  })
})
