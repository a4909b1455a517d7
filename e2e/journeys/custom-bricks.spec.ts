import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { expect, type Page } from '@playwright/test'
import { createPublicClient, formatUnits, http, parseAbi } from 'viem'
import { findSeriousViolations } from '../accessibility'
import { brick, bricksCalled, openEmpty, savedGraph, templateText, waitSaved } from './editor.fixture'
import { test } from './test.fixture'

const TITLE = { position: { x: 60, y: 20 } }

const aggregator = parseAbi(['function latestAnswer() view returns (int256)'])

const bundleIdOf = async (page: Page): Promise<string> => (await page.getByTestId('bundle-id').getAttribute('title')) ?? ''

/** Adds the best match of a search after the selected brick, by keyboard. */
async function addFromPalette(page: Page, title: string): Promise<void> {
  const palette = page.getByRole('navigation', { name: 'Bricks' })
  const search = palette.getByRole('textbox', { name: 'Add a brick' })
  // A brick that was just added holds the focus until the user clicks or presses a key, and `fill` does neither.
  await search.click()
  await search.fill(title)
  await expect(palette.getByRole('button', { name: title, exact: true })).toBeVisible()
  await search.press('Enter')
  await expect(bricksCalled(page, title).and(page.locator('.selected'))).toBeFocused()
}

/** Reads the link of the open share dialog, and closes it. */
async function takeLink(page: Page): Promise<string> {
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue()
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  return link
}

test('three bricks are saved as one, used twice with different settings, shared by link, deployed and settled', async ({
  page,
  browser,
}) => {
  // All journeys share one library.
  const name = `Guarded price ${randomUUID().slice(0, 6)}`
  const myBricks = page.getByRole('region', { name: 'My bricks' })
  async function chooseInPalette(item: string) {
    await page.getByRole('textbox', { name: 'Add a brick' }).fill(name)
    await myBricks.getByRole('button', { name: `More about ${name}` }).click()
    await page.getByRole('menuitem', { name: item }).click()
  }

  await test.step('saving three bricks as one keeps the bundle id', async () => {
    const reply = await page.request.post('/api/v1/workflows', { data: { graph: JSON.parse(await templateText('eth-usd-demo')) } })
    await page.goto(`/w/${(await reply.json()).id}`)
    await expect.poll(() => bundleIdOf(page)).not.toBe('')
    const unpacked = await bundleIdOf(page)
    await brick(page, 'Price oracle').click(TITLE)
    for (const title of ['Median', 'Deviation']) await brick(page, title).click({ ...TITLE, modifiers: ['Shift'] })
    await page.getByRole('toolbar').getByRole('button', { name: 'Save as brick…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Save as brick' })
    await dialog.getByRole('textbox', { name: 'Name', exact: true }).fill(name)
    await dialog.getByRole('radio', { name: 'coins' }).check()
    await dialog.getByRole('textbox', { name: /^Help/ }).fill('An agreed price, passed on when it moves.')
    await dialog.getByRole('checkbox', { name: 'Pair', exact: true }).check()
    expect(await findSeriousViolations(page)).toEqual([])
    await dialog.getByRole('button', { name: 'Save brick' }).click()
    await expect(page.getByText(`Saved “${name}” to My bricks`)).toBeVisible()
    await expect(brick(page, name)).toBeVisible()
    await expect(bricksCalled(page, 'Median')).toHaveCount(0)
    await waitSaved(page)
    expect(await bundleIdOf(page)).toBe(unpacked)
  })

  await test.step('another workflow uses it twice, with different pairs', async () => {
    await openEmpty(page)
    await addFromPalette(page, 'Manual')
    const baseAsset = page.getByRole('combobox', { name: 'Pair, base asset' })
    for (const base of ['BTC', 'DOT']) {
      await brick(page, 'Manual').click(TITLE)
      await addFromPalette(page, name)
      // Enter leads to the settings, as for any brick.
      await expect(baseAsset).toBeVisible()
      await page.keyboard.press('Enter')
      await expect(baseAsset).toBeFocused()
      await baseAsset.fill(base)
      await baseAsset.press('Tab')
      await addFromPalette(page, 'Feed write')
    }
    await expect(page.getByText('Compiles').first()).toBeVisible()
    await expect
      .poll(async () => (await savedGraph(page))?.nodes.filter((node) => node.brick !== 'manual').map(({ config }) => config.pair))
      .toEqual(['BTC/USD', undefined, 'DOT/USD', undefined])
  })

  const bundleId = await bundleIdOf(page)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const workflowLink = await takeLink(page)
  await chooseInPalette('Share…')
  const brickLink = await takeLink(page)

  await test.step('removing it from the library leaves the workflow as it is', async () => {
    await chooseInPalette('Remove…')
    await page.getByRole('alertdialog').getByRole('button', { name: 'Remove' }).click()
    await expect(myBricks.getByText('here only')).toBeVisible()
    expect(await bundleIdOf(page)).toBe(bundleId)
  })

  const stranger = await browser.newContext()
  const theirs = await stranger.newPage()
  const reach = theirs.getByRole('region', { name: 'What it reaches' })

  await test.step('the brick’s link shows what it reaches before it is added', async () => {
    await theirs.goto(brickLink)
    await expect(theirs.getByRole('heading', { name, level: 1 })).toBeVisible()
    await expect(reach).toContainText('market.demo.invalid')
    await expect(theirs.getByRole('region', { name: 'Settings' })).toContainText('Pair · ETH/USD')
    await expect(theirs.getByRole('region', { name: 'Bricks inside' }).getByRole('listitem')).toHaveCount(3)
    expect(await findSeriousViolations(theirs)).toEqual([])
    await theirs.getByRole('button', { name: 'Add to My bricks' }).click()
    await expect(theirs.getByRole('status').getByText('This version is in My bricks.')).toBeVisible()
  })

  await test.step('the workflow’s link gives the same bundle', async () => {
    await theirs.goto(workflowLink)
    await expect(bricksCalled(theirs, name)).toHaveCount(2)
    await expect(reach).toContainText('market.demo.invalid')
    await expect.poll(() => bundleIdOf(theirs)).toBe(bundleId)
    await theirs.getByRole('button', { name: 'Open a copy' }).click()
    await theirs.waitForURL(/\/w\//)
  })

  await test.step('the copy is deployed, and a run writes both feeds', async () => {
    await theirs.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = theirs.getByRole('dialog')
    await sheet.getByRole('button', { name: 'Use a throwaway key' }).click()
    await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText(bundleId)
    await sheet.getByRole('heading', { name: 'Advanced' }).click()
    await sheet.getByRole('checkbox', { name: /as a group$/ }).check()
    await sheet.getByRole('button', { name: 'Sign and deploy', disabled: false }).click()
    await sheet.getByRole('link', { name: 'Open the deployment', exact: true }).click()
    await theirs.waitForURL(/\/deployments\/0x/)
    await theirs.getByRole('button', { name: 'Run now', exact: true }).first().click()
    await theirs
      .getByRole('link', { name: /^Run 1\b|^1$/ })
      .first()
      .click()
    await theirs.waitForURL(/\/runs\/0x/)
    await expect(theirs.getByText('Settled', { exact: true }).filter({ visible: true }).first()).toBeVisible()
    const runId = new URL(theirs.url()).pathname.split('/').at(-1)
    const { settlements } = await (await page.request.get(`/api/v1/runs/${runId}`)).json()
    expect(settlements).toMatchObject([{ feeds: [{ outcome: 'written' }, { outcome: 'written' }] }])
    const chain = createPublicClient({ transport: http(process.env.PHAT_E2E_CHAIN) })
    const prices: number[] = []
    for (const { address } of settlements[0].feeds) {
      const answer = await chain.readContract({ address, abi: aggregator, functionName: 'latestAnswer' })
      prices.push(Number(formatUnits(answer, 8)))
    }
    // The demo market stays within 10 % of 104,250 for BTC and of 6.42 for DOT.
    const [btc = 0, dot = 0] = prices
    expect(Math.abs(btc / 104_250 - 1)).toBeLessThan(0.11)
    expect(Math.abs(dot / 6.42 - 1)).toBeLessThan(0.11)
  })
  await stranger.close()
  const instance = (await savedGraph(page))?.nodes.find((node) => node.brick.startsWith('custom:'))
  await page.request.delete(`/api/v1/custom-bricks/${instance?.brick}`, { failOnStatusCode: true })
})

test('an edited brick becomes a new version, which a workflow takes after reviewing the diff', async ({ page }) => {
  const name = `Edited mid ${randomUUID().slice(0, 6)}`
  const id = `custom:${name.toLowerCase().replaceAll(' ', '-')}`
  const shipped = await readFile(new URL('../../public/custom-bricks/mid-price.json', import.meta.url), 'utf8')
  const file = JSON.parse(shipped.replaceAll('custom:mid-price', id).replaceAll('"name": "Mid price"', `"name": "${name}"`))
  await page.request.post('/api/v1/custom-bricks', { data: { file }, failOnStatusCode: true })
  const reply = await page.request.post('/api/v1/workflows', { data: { graph: file } })
  await page.goto(`/w/${(await reply.json()).id}`)
  const update = page.getByRole('dialog', { name: `Update “${name}”` })
  const { version } = file.nodes[0]
  const savedVersion = async () => (await savedGraph(page))?.nodes[0]?.version

  await test.step('saving a new version leaves the workflow as it is', async () => {
    await brick(page, name).dblclick(TITLE)
    await page.getByRole('button', { name: 'Edit brick' }).click()
    const editor = page.getByRole('dialog', { name: `Edit “${name}”` })
    await editor.getByRole('group', { name: /^HTTP fetch,/ }).click(TITLE)
    await editor.getByRole('textbox', { name: /^URL/ }).fill('https://ticker.example/eth')
    await editor.getByRole('button', { name: 'Save new version' }).click()
    await update.getByRole('button', { name: 'Not now' }).click()
    await page.reload()
    expect(await savedVersion()).toBe(version)
  })

  await test.step('the offer shows the change and the new host', async () => {
    await page.getByRole('button', { name: `Review update of ${name}` }).click()
    await expect(update.getByRole('region', { name: 'New access' })).toContainText('ticker.example')
    await update.getByRole('button', { name: /HTTP fetch: 1 setting changed/ }).click()
    await expect(update).toContainText('https://ticker.example/eth')
    expect(await findSeriousViolations(page)).toEqual([])
  })

  await test.step('the update is one undo step', async () => {
    await update.getByRole('button', { name: 'Update', exact: true }).click()
    await expect(brick(page, name)).toContainText('ticker.example')
    await expect.poll(savedVersion).toBe(version + 1)
    await page.keyboard.press('ControlOrMeta+z')
    await expect(brick(page, name)).toContainText('market.demo.invalid')
  })
  await page.request.delete(`/api/v1/custom-bricks/${id}`, { failOnStatusCode: true })
})
