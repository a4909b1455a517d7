import { expect, type Locator, type Page } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { dropFile, FEED_JOB, FEED_SENTENCE, withoutLiveSources } from '../drafts'
import { installTestWallet } from '../wallet/install-test-wallet'
import { brick, bricksCalled, openEmpty, pasteText, savedGraph, templateText } from './editor.fixture'
import { test } from './test.fixture'

const windowOf = (page: Page) => page.getByRole('dialog', { name: /^Draft from/ })
const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true })

async function tabTo(target: Locator, key = 'Tab') {
  await expect(target).toBeEnabled()
  // Resolving a role locator after every key costs more than the key, so the element is resolved again only if React replaces it.
  let element = await target.elementHandle()
  for (let presses = 0; presses < 200; presses++) {
    const state = await element?.evaluate((one) => (one === document.activeElement ? 'focused' : one.isConnected ? 'other' : 'replaced'))
    if (state === 'focused') break
    if (state === 'replaced') element = await target.elementHandle()
    else await target.page().keyboard.press(key)
  }
  await expect(target).toBeFocused()
}

async function press(target: Locator, key?: string) {
  await tabTo(target, key)
  await target.page().keyboard.press('Enter')
}

/** Opens the draft, whose live sources fail, in the editor with the demo market instead. */
async function openDraft(page: Page) {
  const draft = windowOf(page)
  await press(button(draft, 'Use the demo market'), 'Shift+Tab')
  await expect(draft.getByRole('region', { name: 'Dry run' })).toContainText('The workflow would write to the chain')
  await expect(button(draft, 'Open in the editor')).toBeInViewport({ ratio: 1 })
  await press(button(draft, 'Open in the editor'))
  await expect(page).toHaveURL(/\/w\/(?!new)/)
}

/** Deploys the open workflow, and waits for a settled run. */
async function deploy(page: Page) {
  await press(button(page, 'Deploy').last())
  const sheet = page.getByRole('dialog')
  await expect(button(sheet, 'Dry run: passed')).toBeVisible()
  await press(button(sheet, 'Connect wallet'))
  await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('a feed of its own')
  await press(button(sheet, 'Sign and deploy'))
  await press(sheet.getByRole('link', { name: 'Open the deployment' }))
  await page.waitForURL(/\/deployments\/0x/)
  await button(page, 'Run now').first().click()
  await expect(page.getByText('Settled', { exact: true }).filter({ visible: true }).first()).toBeVisible()
}

test.beforeEach(({ page }) => withoutLiveSources(page))

test.describe('by keyboard, at 390 px', () => {
  test.use({ viewport: { width: 390, height: 844 } })

  test('a typed sentence becomes a deployed feed', async ({ page, context }) => {
    await installTestWallet(context, { uris: ['//Sentence'], policy: 'approve' })
    await openEmpty(page)
    await tabTo(page.getByRole('textbox', { name: 'Say what you want' }))
    await page.keyboard.type(`${FEED_SENTENCE}\n`)
    const draft = windowOf(page)
    await expect(draft.getByRole('region', { name: 'In words' })).toContainText(/ETH\/USD.*0\.5/)
    await press(button(draft, '8 decimals assumed'))
    await tabTo(draft.getByRole('textbox', { name: 'Your answer' }))
    await page.keyboard.type('many\n')
    await expect(draft.getByRole('alert')).toBeVisible()
    expect(await findSeriousViolations(page)).toEqual([])
    await page.keyboard.press('ControlOrMeta+A')
    await page.keyboard.type('6\n')
    // The question offers “6 decimals” too, so the answer has been applied only once the question is gone.
    await expect(draft.getByTestId('question')).toHaveCount(0)
    await expect(button(draft, '6 decimals')).toBeVisible()
    await openDraft(page)
    await deploy(page)
  })

  test('a dropped job becomes a workflow, with its question answered on the way', async ({ page }) => {
    await Promise.all([page.waitForResponse(/\/api\/v1\/workflows/), page.goto('/workflows')])
    await dropFile(page, 'btc-usd.toml', FEED_JOB)
    const draft = windowOf(page)
    await expect(button(draft, 'Read exchanges directly')).toBeFocused()
    await expect(draft.getByRole('group', { name: 'Not converted' })).toContainText('contractAddress')
    expect(await findSeriousViolations(page)).toEqual([])
    await page.keyboard.press('1')
    await expect(draft.getByTestId('question')).toHaveCount(0)
    await openDraft(page)
  })
})

test('a button keeps the focus when the draft for an earlier answer arrives', async ({ page }) => {
  await openEmpty(page)
  await page.getByRole('textbox', { name: 'Say what you want' }).fill(FEED_SENTENCE)
  await page.keyboard.press('Enter')
  const draft = windowOf(page)
  const dry = draft.getByRole('region', { name: 'Dry run' })
  const demo = button(dry, 'Use the demo market')
  await expect(demo).toBeVisible()
  await expect(button(draft, 'Open in the editor')).toBeFocused()
  await button(draft, '8 decimals assumed').click()
  let requests = 0
  await page.route('**/api/v1/drafts', async (route) => {
    requests += 1
    if (requests === 1) await demo.focus()
    await route.continue()
  })
  await button(draft, '6 decimals').click()
  await expect(draft.getByTestId('question')).toHaveCount(0)
  await expect(dry).toContainText('The dry run failed')
  await expect(demo).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(dry).toContainText('The workflow would write to the chain')
  await expect(button(draft, '6 decimals')).toBeVisible()
  await expect(button(draft, 'Open in the editor')).toBeFocused()
})

test('a job that is pasted on a workflow is added to it, with what is open as notes', async ({ page }) => {
  await openEmpty(page)
  await pasteText(page, await templateText('eth-usd-demo'))
  await expect(brick(page, 'Feed write')).toBeVisible()
  await expect.poll(() => savedGraph(page)).toBeDefined()
  const drawn = (await savedGraph(page))?.nodes ?? []
  await pasteText(page, FEED_JOB)
  await expect(windowOf(page)).toContainText('One open question will be added as a note.')
  expect(await findSeriousViolations(page)).toEqual([])
  await button(page, 'Add to this workflow').click()
  await expect(bricksCalled(page, 'Feed write')).toHaveCount(2)
  await expect.poll(async () => JSON.stringify(await savedGraph(page))).toMatch(/Open question.*house-prices.*contractAddress/)
  expect((await savedGraph(page))?.nodes.slice(0, drawn.length)).toEqual(drawn)
})

test('a broken job says where, and a chosen file’s POST waits until it is asked for', async ({ page }) => {
  const dryRuns: string[] = []
  page.on('request', (request) => request.url().endsWith('/dry-runs') && dryRuns.push(request.url()))
  await openEmpty(page)
  await dropFile(page, 'cut.toml', FEED_JOB.slice(0, 300))
  await expect(windowOf(page).getByRole('alert')).toContainText(/line \d+/i)
  await button(windowOf(page), 'Close').click()
  await button(page, 'Import…').click()
  const tasks = [{ httpTask: { url: 'https://api.example/p', method: 'METHOD_POST', body: '{}' } }, { jsonParseTask: { path: '$.p' } }]
  const buffer = Buffer.from(`// A price\n${JSON.stringify({ tasks })}`)
  await page.getByLabel('Choose a file').setInputFiles({ name: 'price.jsonc', mimeType: 'text/plain', buffer })
  const dry = windowOf(page).getByRole('region', { name: 'Dry run' })
  await expect(dry).toContainText('POST https://api.example/p')
  expect(dryRuns).toEqual([])
  await button(dry, 'Send requests and dry run').click()
  await expect(dry).toContainText('The dry run failed')
})

test('the URLs of a sentence are confirmed in turn, and become a guarded median', async ({ page }) => {
  const market = 'https://market.demo.invalid'
  await openEmpty(page)
  await page
    .getByRole('textbox', { name: 'Say what you want' })
    .fill(
      `Write the median price from ${market}/coinbase/products/ETH-USD/ticker and ${market}/bitstamp/api/v2/ticker/ethusd/ every minute`,
    )
  await page.keyboard.press('Enter')
  const draft = windowOf(page)
  await button(draft, 'Confirm source 1').click()
  await button(page.getByRole('dialog', { name: 'Confirm source 1 of 2' }), 'Confirm').click()
  const second = page.getByRole('dialog', { name: 'Confirm source 2 of 2' })
  await button(second, /^last: /).click()
  await button(second, 'Confirm').click()
  await expect(draft.getByRole('list', { name: 'Settings of source 2' })).toContainText(/last.*at most .+ old.*plausible from/)
  await expect(draft.getByRole('region', { name: 'Dry run' })).toContainText('The workflow would write to the chain')
  await expect(button(draft, 'Open in the editor')).toBeFocused()
  expect(await findSeriousViolations(page)).toEqual([])
  await button(draft, 'Open in the editor').click()
  await expect(bricksCalled(page, 'Sources')).toHaveCount(1)
  await expect.poll(async () => Object.keys((await savedGraph(page))?.meta.samples ?? {})).toHaveLength(2)
})
