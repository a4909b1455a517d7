import { expect, type Page } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { approvePending, changeWallet, installTestWallet, shownByWallet, siteShownByWallet } from '../wallet/install-test-wallet'
import { SAVED, templateText } from './editor.fixture'
import { test } from './test.fixture'

/** Opens the deploy sheet of a fresh workflow made from the demo template, or from `data`. */
async function openSheet(page: Page, data: object = { template: 'eth-usd-demo' }) {
  const made = await page.request.post('/api/v1/workflows', { data })
  const { id } = await made.json()
  await page.goto(`/w/${id}`)
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  await expect(sheet.getByText('market.demo.invalid').first()).toBeVisible()
  return sheet
}

test('without a wallet the sheet says so, and a throwaway key of this browser finishes the journey', async ({ page }) => {
  const sheet = await openSheet(page)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await expect(sheet.getByRole('alert')).toContainText('No wallet was found')
  await sheet.getByRole('button', { name: 'Use a throwaway key' }).click()
  await expect(sheet.getByText('Throwaway key, this browser only')).toBeVisible()
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.getByRole('link', { name: 'Go live' }).click()
  await expect(sheet.getByRole('button', { name: 'Sign in and go on' })).toBeDisabled()
  await page.reload()
  await expect(sheet.getByRole('heading', { name: 'Which account owns the deployment?' })).toBeVisible()
})

test('a late wallet is found, and the text to sign has the stake typed before and the regions picked after', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Late'], appearAfterMs: 400 })
  const sheet = await openSheet(page)
  await sheet.getByRole('heading', { name: 'Advanced' }).click()
  await sheet.getByRole('textbox', { name: 'Stake' }).fill('1234')
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await expect(sheet.getByRole('region', { name: 'Text to sign' })).toContainText('Stake: 1234 test PHA')
  await expect(sheet.getByRole('textbox', { name: 'Stake' })).toHaveValue('1234')
  await sheet.getByRole('heading', { name: 'Advanced' }).click()
  await expect(sheet.getByRole('heading', { name: 'Advanced' })).toContainText('stake of 1,234 test PHA')

  const text = sheet.getByRole('region', { name: 'Text to sign' })
  await expect(text).toContainText('Confidence: levels 1 to 3')
  await expect(text).not.toContainText('Region:')
  await sheet.getByRole('heading', { name: 'Advanced' }).click()
  await sheet.getByRole('button', { name: 'Nearest to my sources' }).click()
  await expect(text).toContainText('Region: "Europe"')
  await expect(sheet.getByText(/^Average latency to your sources from the selected regions: \d+\sms/)).toBeVisible()
  await sheet.getByRole('checkbox', { name: 'Asia' }).click()
  await expect(text).toContainText('Region: "Asia"')
  await sheet.getByRole('button', { name: 'Any region' }).click()
  await expect(text).not.toContainText('Region:')
})

test('a wallet that refuses this page, or is locked, is told apart, and accounts shared later are noticed', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Shy'], policy: 'reject-connect' })
  const sheet = await openSheet(page)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await expect(sheet.getByRole('alert')).toContainText('did not allow this site to connect')
  await changeWallet(page, { policy: 'locked' })
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await expect(sheet.getByRole('alert')).toContainText('shares no account')
  await changeWallet(page, { policy: 'approve', isSilent: true })
  await page.evaluate(() => window.dispatchEvent(new Event('focus')))
  await expect(sheet.getByRole('button', { name: /^Signing account: Shy/ })).toBeVisible()
})

test('a withdrawn account and a rejected signature deploy nothing, and approving the same sheet deploys', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Careful', '//Stayer'], policy: 'reject-sign' })
  const sheet = await openSheet(page)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  const sign = sheet.getByRole('button', { name: 'Sign and deploy' })
  await expect(sheet.getByRole('region', { name: 'Text to sign' })).toBeVisible()

  await changeWallet(page, { hidden: ['//Careful'] })
  await expect(sheet.getByRole('alert')).toContainText('no longer shares the account “Careful”')
  await expect(sheet.getByRole('button', { name: /^Signing account: Careful/ })).toBeVisible()
  await expect(sign).toHaveAttribute('aria-disabled', 'true')

  await changeWallet(page, { hidden: [] })
  await expect(sheet.getByRole('alert')).toHaveCount(0)
  await sign.click()
  await expect(sheet.getByRole('alert')).toContainText('rejected in the wallet')
  expect(await shownByWallet(page)).toEqual([expect.stringContaining('Phat Bricks: deploy a workflow\n')])

  // Pressed within the three seconds in which the wallet takes no other request: the page waits and asks again.
  await changeWallet(page, { policy: 'approve' })
  await sign.click()
  await expect(sheet.getByRole('link', { name: 'Open the deployment' })).toBeVisible()
})

test('a request whose popup was closed can be cancelled, and approving it later deploys nothing', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Closer'], policy: 'close-popup' })
  const sheet = await openSheet(page)
  const deploys: string[] = []
  page.on('request', (request) => request.method() === 'POST' && request.url().endsWith('/deployments') && deploys.push(request.url()))
  const cancel = sheet.getByRole('button', { name: 'Cancel' })
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await cancel.click()
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  const sign = sheet.getByRole('button', { name: 'Sign and deploy' })
  await expect(async () => {
    await approvePending(page)
    await expect(sign).toBeVisible({ timeout: 500 })
  }).toPass()

  await sign.click()
  await expect.poll(() => shownByWallet(page)).toHaveLength(1)
  await expect(sheet.getByText(/If you closed its popup/)).toBeVisible()
  await cancel.click()
  await expect(sheet.getByRole('alert')).toContainText('cancelled')
  await sign.click()
  await expect.poll(() => shownByWallet(page)).toHaveLength(2)
  await sheet.getByRole('button', { name: 'Close', exact: true }).click()
  await approvePending(page)
  await approvePending(page)
  await expect(page.getByText('Signature discarded')).toHaveCount(2)
  expect(deploys).toEqual([])
})

test('a deployment with a range that overrules its sources says so, and asks before it loosens it', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Upgrader'] })
  const graph = JSON.parse(await templateText('eth-usd-demo'))
  graph.nodes.push({ id: 'bound', brick: 'bound', version: 1, config: { min: '100' }, position: { x: 0, y: 600 } })
  const agreed = graph.wires.find(({ from }) => from.node === 'agree')
  graph.wires.push({ from: { node: 'bound', port: 'value' }, to: agreed.to })
  agreed.to = { node: 'bound', port: 'value' }
  const sheet = await openSheet(page, { graph })
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  const notice = page.getByRole('status').filter({ hasText: 'A range can refuse a real move' })
  await notice.getByRole('button', { name: 'Review ranges' }).click()
  await page.getByRole('checkbox', { name: 'A fall below 100 would stop the feed' }).check()
  await page.getByRole('button', { name: 'Loosen the selected' }).click()
  await expect(sheet.getByText('Values outside the range that is allowed today can be written.')).toBeVisible()
  await sheet.getByRole('button', { name: 'Sign the new version' }).click()
  await expect(page.getByRole('navigation', { name: 'Breadcrumb' }).getByText('version 2', { exact: true })).toBeVisible()
  await expect(page.getByText('A range can refuse a real move')).toBeHidden()
})

test('a text that expired while it was read is renewed by the server’s clock, whatever the browser’s says', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Sleeper'] })
  const wrongClock = await context.addInitScript(() => {
    const { now } = Date
    Date.now = () => now() - 3 * 86_400_000
  })
  const startMs = Date.now()
  // As if the sheet had been open for twenty minutes.
  const ageMs = 20 * 60_000
  await page.route('**/api/v1/quotes', async (route) => {
    const response = await route.fetch()
    const quote = await response.json()
    if (quote.owner) quote.owner.nowMs -= ageMs
    await route.fulfill({ response, json: quote })
  })
  const sheet = await openSheet(page)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  const expiryOf = (text: string) => Date.parse(/^Good until: (.*) UTC$/m.exec(text)?.[1]?.replace(' ', 'T').concat('Z') ?? '')
  const shown = sheet.getByRole('region', { name: 'Text to sign' })
  await shown.getByText('Exact text to sign').click()
  expect(expiryOf(await shown.innerText())).toBeLessThan(Date.now())
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await expect(sheet.getByRole('link', { name: 'Open the deployment' })).toBeVisible()
  const [signed = ''] = await shownByWallet(page)
  expect(expiryOf(signed)).toBeGreaterThan(startMs + 10 * 60_000)
  await wrongClock.dispose()
})

test('a new version is signed only once its abandoned feed is accepted, and the owner alone may pause it', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Mover', '//Stranger'] })
  const sheet = await openSheet(page)
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await expect(sheet.getByRole('link', { name: 'Open the deployment' })).toBeVisible()
  const href = await sheet.getByRole('link', { name: 'Open the deployment' }).getAttribute('href')
  const address: string = (await (await page.request.get(`/api/v1${href}`)).json()).targets[0].address
  await expect(sheet.getByRole('list', { name: /^Targets/ }).getByTitle(address)).toBeVisible()
  await expect(sheet.getByRole('region', { name: 'Before you sign' })).toHaveCount(0)
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const feeds = sheet.getByRole('list', { name: 'Feeds' })
  await expect(feeds.getByRole('listitem')).toHaveCount(1)
  await expect(sheet.getByText('same feed', { exact: true })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.reload()
  const live = page.getByRole('region', { name: 'Deployment status' })
  await expect(live).toContainText(/Running, version 1.*Local chain/)
  await expect(live.getByRole('link', { name: 'View runs' })).toHaveAttribute('href', /\/deployments\/0x/)
  await expect(live).not.toContainText('Undeployed changes')

  await page
    .getByRole('group', { name: /^Price oracle,/ })
    .first()
    .click()
  await page.getByRole('combobox', { name: 'Pair, base asset' }).fill('BTC')
  await expect(page.getByText(SAVED)).toBeVisible()
  await live.getByRole('button', { name: 'Undeployed changes' }).click()
  await expect(sheet.getByRole('list', { name: 'Changed bricks, settings and wires' })).toContainText(/Pair.*ETH.*BTC/s)
  await expect(feeds).toContainText(/Old.*ETH \/ USD.*New.*BTC \/ USD/s)
  await expect(sheet.getByText('address changes', { exact: true })).toBeVisible()
  await expect(sheet.getByText('same feed', { exact: true })).toHaveCount(0)

  const first = sheet.getByRole('listitem').first()
  await expect(first).toContainText(`Contracts that read the feed ${address.slice(0, 8)}`)
  await expect(first).toBeInViewport({ ratio: 1 })
  expect(await findSeriousViolations(page)).toEqual([])
  const sign = sheet.getByRole('button', { name: 'Sign the new version' })
  await expect(sign).toHaveAccessibleDescription(/^This version breaks consumers/)
  await sign.press('Enter')
  await first.getByRole('checkbox', { name: 'I accept this' }).check()
  expect(await shownByWallet(page)).toEqual([])
  await sign.click()
  await expect(sheet.getByText('New version deployed')).toBeVisible()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(/\/deployments\/0x/)
  await expect(page.getByRole('navigation', { name: 'Breadcrumb' }).getByText('version 2', { exact: true })).toBeVisible()

  const pause = page.getByRole('button', { name: 'Pause' })
  await page.getByRole('button', { name: /^Account Mover/ }).click()
  await page.getByRole('menuitem', { name: /^Stranger/ }).click()
  await expect(pause).toHaveAttribute('aria-disabled', 'true')
  await expect(page.getByText(/^Connect the owner’s wallet/).getByRole('link', { name: 'Admin page' })).toBeVisible()
  await page.getByRole('button', { name: /^Account Stranger/ }).click()
  await page.getByRole('menuitem', { name: /^Mover/ }).click()
  await pause.click()
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible()
})

test('the wallet names the site, and not the share link or the form’s answers that led to it', async ({ page, context, baseURL }) => {
  await installTestWallet(context, { uris: ['//Invited'] })
  const dialog = page.getByRole('dialog')
  async function signAndReadSite() {
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const connect = dialog.getByRole('button', { name: 'Connect wallet' })
    await expect(connect.or(dialog.getByRole('button', { name: /^Signing account/ }))).toBeVisible()
    if (await connect.isVisible()) await connect.click()
    await dialog.getByRole('button', { name: 'Sign and deploy' }).click()
    await expect.poll(() => shownByWallet(page)).toHaveLength(1)
    return siteShownByWallet(page)
  }

  await test.step('a copy of a share link', async () => {
    await page.goto('/w/new?template=eth-usd-demo')
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const field = dialog.getByRole('textbox').first()
    await expect(field).toHaveValue(/\/s#/)
    const link = await field.inputValue()
    await page.goto(link, { waitUntil: 'commit' })
    await expect(page.getByRole('button', { name: 'Open a copy' })).toBeVisible()
    await expect(page).toHaveURL(link)
    await page.getByRole('button', { name: 'Open a copy' }).click()
    expect(await signAndReadSite()).toBe(`${baseURL}/open`)
  })

  await test.step('a template’s form with answers, which keeps them', async () => {
    await page.goto('/templates/eth-usd-demo?_name=Private+plan', { waitUntil: 'commit' })
    await expect(page.getByRole('textbox', { name: 'Workflow name' })).toHaveValue('Private plan')
    expect(await signAndReadSite()).toBe(`${baseURL}/open`)
  })
})
