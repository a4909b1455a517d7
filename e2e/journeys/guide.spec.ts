import { randomUUID } from 'node:crypto'
import { expect, type Locator, type Page } from '@playwright/test'
import { createPublicClient, http, parseAbi } from 'viem'
import { DEMO_CONTRACTS } from '../../engine/contracts/sample-addresses'
import { findSeriousViolations } from '../accessibility'
import { callApi } from '../api.fixture'
import { messagesAt, serveSource } from '../receiver'
import { brick, bricksCalled, openEmpty, savedGraph } from './editor.fixture'
import { test } from './test.fixture'

const NAME = 'What is this value?'
const FEED = parseAbi([
  'function description() view returns (string)',
  'function latestRoundData() view returns (uint80, int256, uint256, uint256, uint80)',
])

/** Opens an empty canvas. Each click, filled field and press of Enter through the result counts as one action. */
async function openCounting(page: Page) {
  await openEmpty(page)
  let count = 0
  const act = (action: Promise<void>) => action.then(() => void count++)
  const [guide, dialog] = [page.getByRole('region', { name: 'Guide' }), page.getByRole('dialog')]
  const click = (within: Page | Locator, name: string | RegExp) => act(within.getByRole('button', { name, exact: true }).click())
  const fill = (name: string | RegExp, text: string) => act(dialog.getByRole('textbox', { name, exact: true }).fill(text))
  await click(page, 'Build step by step')
  await click(page, /^At an interval/)
  return {
    guide,
    dialog,
    act,
    count: () => count,
    click,
    fill,
    result: dialog.getByRole('status', { name: 'Result' }),
    async load(url: string, key?: string) {
      await fill(/^URL/, url)
      if (key !== undefined) await fill(/^API key/, key)
      await act(page.keyboard.press('Enter'))
    },
    /** Starts the dry run, which is the last action, and checks the integers that it would write. */
    async finish(values: number[], maxActions: number) {
      await expect(guide).toContainText('It compiles.')
      // The mocks have no TLS, which is the only warning.
      await page.getByRole('button', { name: /^\d+ problems?$/ }).click()
      await expect(
        page.getByRole('listitem').filter({ has: page.getByRole('img', { name: /^(Has a warning|Has a problem|Unfinished)$/ }) }),
      ).toHaveText([/insecure_url/])
      await click(guide, /^Dry run it/)
      await expect(page.getByText('Agreed on').first()).toBeVisible()
      const payload = values.map((value) => value.toString(16).padStart(64, '0')).join('')
      await page.getByRole('tab', { name: 'Call data' }).click()
      await expect(page.getByText(payload).first()).toBeVisible()
      expect(count).toBeLessThanOrEqual(maxActions)
    },
  }
}

test('a named feed from three APIs, one with OAuth2, is built and signed in at most 22 actions', async ({ page }) => {
  const oauth = JSON.parse(process.env.PHAT_E2E_OAUTH ?? '')
  const t = Date.now()
  const first = await serveSource({ symbol: 'XAUUSD', price: 2650.1, timestamp: t })
  const results = [
    { ticker: 'XAG', last: 31.2, t },
    { ticker: 'XAU', last: 2649.6, t },
  ]
  const { guide, dialog, result, act, count, click, fill, load } = await openCounting(page)
  await click(guide, /^A URL or a token’s address/)
  await load(first)
  await fill(NAME, 'Gold')
  await click(dialog, 'Add another source')
  await load(await serveSource({ results }))
  await expect(result).toContainText('2,649.6')
  await click(dialog, 'Add another source')
  await fill(/^URL/, oauth.url)
  await act(dialog.getByRole('radio', { name: 'OAuth2' }).click())
  await fill('Token URL', oauth.tokenUrl)
  await fill(/^Client id/i, oauth.clientId)
  await fill('Client secret', oauth.clientSecret)
  await act(page.keyboard.press('Enter'))
  await expect(result).toContainText('2,650.55')
  await click(dialog, 'Confirm')
  await expect(guide.getByRole('combobox', { name: 'Sources that must answer' })).toHaveText('2 of 3')
  await click(guide, /^It moved, or time is up/)
  await click(guide, /^A price feed/)

  const bricks = page.locator('.brick')
  await expect(bricks).toHaveCount(5)
  for (const each of await bricks.all()) await expect(each).toBeInViewport({ ratio: 0.99 })
  const cover = await guide.evaluate((card) => card.getBoundingClientRect().bottom)
  const { top, zoom } = await bricks.first().evaluate((card: HTMLElement) => {
    const box = card.getBoundingClientRect()
    return { top: box.top, zoom: box.width / card.offsetWidth }
  })
  expect(top).toBeGreaterThan(cover)
  expect(zoom).toBeGreaterThanOrEqual(0.8)

  await click(page, 'Deploy')
  await click(dialog, 'Sign and deploy')
  const link = await dialog.getByRole('link', { name: 'Open the deployment' }).getAttribute('href')
  expect(count()).toBeLessThanOrEqual(22)

  const id = link?.split('/').at(-1)
  const runs = async () => (await callApi(page.request, `runs?deployment=${id}&status=settled`)).runs
  await expect.poll(runs).not.toEqual([])
  const [settled] = await runs()
  const run = await callApi(page.request, `runs/${settled.id}`)
  expect(run.graph.name).toMatch(/^Gold/)
  const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN) })
  const feed = { address: run.settlements[0].receiver, abi: FEED }
  expect(await chain.readContract({ ...feed, functionName: 'description' })).toBe('Gold')
  // The first two URLs have one provider, so they share a vote.
  expect((await chain.readContract({ ...feed, functionName: 'latestRoundData' }))[1]).toBe(2650_32500000n)
  const evidence = JSON.stringify(await callApi(page.request, `runs/${run.id}/evidence`))
  const tokens = (await messagesAt(`http://${process.env.PHAT_E2E_RECEIVER}/oauth-tokens`)).map(({ body }) => body)
  expect(tokens).not.toEqual([])
  expect(evidence).toContain('2650.55')
  for (const secret of [...tokens, oauth.clientSecret]) expect(evidence + JSON.stringify(run)).not.toContain(secret)

  // A link compares one source on the response that a run received, and not on its later one.
  await fetch(first, { method: 'PUT', body: '{"later":1}' })
  await page.goto(`/w/new?run=${run.id}&compare=1&source=${encodeURIComponent(run.graph.nodes[1].config.sources[0].name)}`)
  await expect(dialog.getByRole('region', { name: 'New response' })).toContainText('2650.1')
})

test('a dollar feed from a token’s address takes six bricks and at most 15 actions', async ({ page }) => {
  const { guide, dialog, act, count, click, fill } = await openCounting(page)
  await expect(guide.getByRole('button', { name: /^A URL or a token’s address/ })).toBeVisible()
  // The brick with the most settings opens with them folded. It is tried and undone, which does not count.
  await guide.getByRole('button', { name: /^A price/ }).click()
  await expect(page.getByRole('button', { name: 'More settings' })).toBeVisible()
  await page.getByRole('button', { name: /^Undo/ }).click()
  await click(guide, /^A URL or a token’s address/)
  await fill(/^URL/, DEMO_CONTRACTS.token)
  // Other journeys may have added chains, and the only chain is chosen by itself.
  const chain = dialog.getByRole('combobox', { name: 'Chain' })
  await act(chain.click())
  await act(page.getByRole('option', { name: 'Local chain' }).click())
  await expect(dialog.getByRole('checkbox', { name: /pool/, checked: true })).toHaveCount(2)
  await expect(dialog.getByText('WETH counts as ETH.')).toBeInViewport()
  await click(dialog, /^Add \d sources$/)
  await click(guide, /^It moved, or time is up/)
  await click(guide, /^A price feed/)
  await expect(page.locator('.brick')).toHaveCount(6)
  await click(page, 'Deploy')
  await click(dialog, 'Use a throwaway key')
  await click(dialog, 'Sign and deploy')
  const id = (await dialog.getByRole('link', { name: 'Open the deployment' }).getAttribute('href'))?.split('/').at(-1)
  expect(count()).toBeLessThanOrEqual(15)

  const runs = async () => (await callApi(page.request, `runs?deployment=${id}&status=settled`)).runs
  await expect.poll(runs).not.toEqual([])
  const run = await callApi(page.request, `runs/${(await runs())[0].id}`)
  expect(run.sources.filter(({ name, state }: Record<string, string>) => /DEMO\/WETH/.test(name ?? '') && state === 'ok')).toHaveLength(2)
  const client = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN) })
  expect(await client.readContract({ address: run.settlements[0].receiver, abi: FEED, functionName: 'description' })).toBe('DEMO / USD')
})

test('sources are added, renamed, compared, changed and removed in the inspector', async ({ page }) => {
  const first = await serveSource({ price: 2650.1, timestamp: Date.now() })
  const { guide, dialog, click, fill, load } = await openCounting(page)
  const settings = page.getByRole('complementary', { name: 'Settings' })
  const bank = settings.getByRole('listitem', { name: 'Bank' })
  await click(guide, /^A URL or a token’s address/)
  await load(first)
  await fill(NAME, 'Gold')
  await click(dialog, 'Confirm')
  await settings.getByRole('textbox', { name: 'Name of source 1' }).fill('Bank')
  await click(settings, 'Add a source')
  await load(await serveSource({ market: 'London', silver: 31.2, gold: 2651.5 }))
  await click(dialog, 'market: London')
  await expect(dialog).toContainText('a text or a flag cannot join')
  await click(dialog, 'silver: 31.2')
  await expect(dialog).toContainText('2,650.1 from Bank')
  await click(dialog, 'gold: 2651.5')
  await expect(dialog.getByRole('status', { name: 'Result' })).toContainText('2,651.5')
  await click(dialog, 'Confirm')
  await expect(settings.getByRole('textbox', { name: 'Name of source 2' })).toBeVisible()
  await click(guide, /^Always/)
  await click(guide, /^A price feed/)

  await fetch(first, { method: 'PUT', body: JSON.stringify({ last: 2652.5, timestamp: Date.now() }) })
  await click(guide, /^Dry run it/)
  await expect(brick(page, 'Sources')).toContainText(/Bankchanged.*2,651\.5/)
  await click(bank, 'Guards and request')
  await bank.getByLabel('Lowest', { exact: true }).fill('500')
  await expect(bank).toContainText('Fixed range')
  await bank.getByLabel('Highest', { exact: true }).fill('1')
  await expect(bank).toContainText('is above its max')
  await bank.getByLabel('Highest', { exact: true }).fill('4000')
  await bank.getByLabel('Lowest', { exact: true }).fill('')
  await bank.getByLabel('Timeout', { exact: true }).fill('9')
  await bank.getByLabel('Opening hours', { exact: true }).fill('UTC;O,O,O,O,O,O,O;')
  expect(await findSeriousViolations(page)).toEqual([])
  await click(bank, 'Compare responses')
  await expect(dialog.getByRole('region', { name: 'Confirmed response' })).toContainText('2650.1')
  await click(dialog, 'last: 2652.5')
  await click(dialog, 'Confirm')
  await expect(bank.getByRole('button', { name: 'Confirm again' })).toBeVisible()
  await click(bank, 'Remove Bank')
  await expect(bank).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+z')
  await expect
    .poll(async () => (await savedGraph(page))?.nodes[1]?.config.sources)
    .toMatchObject([
      {
        name: 'Bank',
        request: { timeoutMs: 9000 },
        confirmed: { value: { path: '$.last' } },
        guards: { range: { min: '', max: '4000' }, openingHours: 'UTC;O,O,O,O,O,O,O;' },
      },
      {},
    ])
})

test('both numbers of a final score are written together in at most 12 actions', async ({ page }) => {
  const { guide, dialog, click, fill, load, finish } = await openCounting(page)
  await click(guide, /^A final result/)
  await load(await serveSource({ id: 4711, status: 'FINISHED', score: { home: 3, away: 1 } }))
  await click(dialog, 'home: 3')
  await click(dialog, 'away: 1')
  await expect(dialog.getByRole('region', { name: 'Second number' })).toContainText('score.away')
  await click(dialog, 'status: FINISHED')
  await fill(NAME, 'Arsenal v Chelsea')
  await click(dialog, 'Confirm')
  await expect(bricksCalled(page, 'Only once')).toHaveCount(1)
  await click(guide, /^My own contract/)
  await finish([3, 1], 12)
})

test('the sum of a CSV file with a total row and a key takes at most 12 actions', async ({ page }) => {
  const { guide, dialog, click, fill, load, finish } = await openCounting(page)
  const key = randomUUID()
  await click(guide, /^A number in a CSV file/)
  await load(await serveSource('Wallet,Balance\r\nHot,50\r\nCold,30\r\nCustody,20\r\nTotal,100\r\n', key), key)
  await fill(NAME, 'Reserves')
  await click(dialog, 'Confirm')
  await expect(guide).toContainText('This source has no time')
  await click(guide, /^Always/)
  await click(guide, /^A price feed/)
  await finish([100e8], 12)
})
