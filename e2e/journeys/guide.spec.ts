import { randomUUID } from 'node:crypto'
import { expect, type Locator, type Page } from '@playwright/test'
import { serveSource } from '../receiver'
import { bricksCalled, openEmpty } from './editor.fixture'
import { test } from './test.fixture'

/** Opens an empty canvas. Each click, filled field and press of Enter through the result counts as one action. */
async function openCounting(page: Page) {
  await openEmpty(page)
  let count = 0
  let sources = 0
  const act = (action: Promise<void>) => action.then(() => void count++)
  const [guide, dialog] = [page.getByRole('region', { name: 'Guide' }), page.getByRole('dialog')]
  const click = (within: Page | Locator, name: string | RegExp) => act(within.getByRole('button', { name, exact: true }).click())
  const fill = (name: string | RegExp, text: string) => act(dialog.getByRole('textbox', { name, exact: true }).fill(text))
  await click(page, 'Build step by step')
  await click(page, /^At an interval/)
  return {
    guide,
    dialog,
    click,
    fill,
    result: dialog.getByRole('status', { name: 'Result' }),
    async load(url: string, key?: string) {
      sources++
      await fill('URL', url)
      if (key !== undefined) await fill(/^API key/, key)
      await act(page.keyboard.press('Enter'))
    },
    /** Starts the dry run, which is the last action, and checks the value that it would write. */
    async finish(value: number, maxActions: number) {
      await expect(guide).toContainText('It compiles.')
      // The mocks have no TLS, which is the only warning.
      await page.getByRole('button', { name: /^\d+ problems?$/ }).click()
      await expect(page.getByRole('listitem').filter({ has: page.getByRole('img', { name: /^(warning|error)$/ }) })).toHaveText(
        Array(sources).fill(/insecure_url/),
      )
      await click(guide, /^Dry run it/)
      await expect(page.getByText('Agreed on').first()).toBeVisible()
      const payload = BigInt(value * 1e8)
        .toString(16)
        .padStart(64, '0')
      await page.getByRole('tab', { name: 'Call data' }).click()
      await expect(page.getByText(payload).first()).toBeVisible()
      expect(count).toBeLessThanOrEqual(maxActions)
    },
  }
}

test('the median of three differently shaped APIs, one with a key, takes at most 20 actions', async ({ page }) => {
  const [time, key] = [new Date().toISOString(), randomUUID()]
  const pairs = [
    { pair: 'BTC-USD', last: 90_000, at: time },
    { pair: 'ETH-USD', last: 3003.25, at: time },
  ]
  const { guide, dialog, result, click, load, finish } = await openCounting(page)
  await click(guide, /^A number behind a URL/)
  await load(await serveSource({ symbol: 'ETHUSD', price: '2999.75', time: Date.now() }))
  await expect(result).toContainText('2,999.75')
  await click(dialog, 'Add another source')
  await load(await serveSource({ data: pairs }))
  await click(dialog, 'last, row 2: 3003.25')
  await click(dialog, 'Add another source')
  await load(await serveSource({ ethereum: { usd: 3001.5, last_updated_at: Math.floor(Date.now() / 1000) } }, key), key)
  await expect(result).toContainText('3,001.5')
  await click(dialog, 'Confirm')
  await expect(guide.getByRole('list', { name: 'Sources' }).getByRole('listitem')).toHaveText(
    Array(3).fill(/Added a max age .* and a range/),
  )
  await expect(guide.getByRole('combobox', { name: 'Sources that must answer' })).toHaveText('2 of 3')

  await page.keyboard.press('ControlOrMeta+z')
  await expect(guide).toContainText('It takes three to outvote a wrong one.')
  await page.keyboard.press('ControlOrMeta+Shift+z')

  await click(guide, /^Always/)
  await click(guide, /^A price feed/)
  await finish(3001.5, 20)
})

test('a final score that is written once takes at most 12 actions', async ({ page }) => {
  const { guide, dialog, click, load, finish } = await openCounting(page)
  await click(guide, /^A final result/)
  await load(await serveSource({ id: 4711, status: 'FINISHED', score: { home: 3, away: 1 } }))
  await click(dialog, 'home: 3')
  await click(dialog, 'status: FINISHED')
  await click(dialog, 'Confirm')
  await expect(bricksCalled(page, 'Only once')).toHaveCount(1)
  await click(guide, /^A price feed/)
  await finish(3, 12)
})

test('the sum of a CSV file with a total row takes at most 12 actions', async ({ page }) => {
  const { guide, dialog, click, load, finish } = await openCounting(page)
  await click(guide, /^A number in a CSV file/)
  await load(await serveSource('Wallet,Balance\r\nHot,50\r\nCold,30\r\nCustody,20\r\nTotal,100\r\n'))
  await click(dialog, 'Confirm')
  await expect(guide).toContainText('This source has no time')
  await click(guide, /^Always/)
  await click(guide, /^A price feed/)
  await finish(100, 12)
})
