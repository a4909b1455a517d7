import { expect, type Page } from '@playwright/test'
import { messageOf, senderSecret } from '../../engine/runtime/testing/sender-messages.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { brick, byMouse, openEmpty, savedGraph } from './editor.fixture'
import { test } from './test.fixture'

const TITLES: Readonly<Record<string, string>> = { github: 'GitHub', tradingview: 'TradingView' }

/**
 * One sender that signs its messages and one that puts a secret in the URL. Messages of all senders are tested against the same route in
 * `app/_server/webhooks/senders.slow.test.ts`.
 */
const DEPLOYED_SENDERS = ['github', 'tradingview'] as const

/** Chooses the sender of the selected Webhook brick, and waits until the choice is saved. */
async function choose(page: Page, sender: string) {
  await page.getByRole('combobox', { name: /^Sender/ }).click()
  await page.getByRole('option', { name: TITLES[sender] ?? '', exact: true }).click()
  const saved = async () => (await savedGraph(page))?.nodes.find(({ brick: id }) => id === 'webhook')?.config.sender
  await expect.poll(saved).toBe(sender)
}

test('a sender is chosen, and its messages start runs of a workflow that was drawn by mouse', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Hooked'] })
  await signIn(page)
  const put = await page.request.put('/api/v1/secrets/WEBHOOK', { data: { value: senderSecret, hosts: [] } })
  expect(put.ok(), await put.text()).toBe(true)

  await test.step('draw it', async () => {
    await openEmpty(page)
    const { place, join } = byMouse(page)
    await place('Webhook', 120, 90)
    await place('Price oracle', 150, 500)
    await place('Median', 430, 500)
    await place('Feed write', 720, 500)
    await join(['Price oracle', 'price'], ['Median', 'value'])
    await join(['Median', 'value'], ['Feed write', 'value'])
    await brick(page, 'Price oracle').click()
    await page.getByRole('switch', { name: /^Demo market/ }).click()
    await expect(page.getByText('Compiles').first()).toBeVisible()
  })

  await expect.poll(() => savedGraph(page)).toBeDefined()
  const drawing = page.url()
  for (const [index, sender] of DEPLOYED_SENDERS.entries()) {
    await test.step(`take messages of ${TITLES[sender]}`, async () => {
      if (index > 0) await page.goto(drawing)
      await brick(page, 'Webhook').click()
      await choose(page, sender)
      await page.getByRole('button', { name: 'Deploy', exact: true }).click()
      const sheet = page.getByRole('dialog')
      // The two senders differ in their signature and in how duplicates are detected.
      const losses = index > 0 ? [/^I accept this.*current sender/, /^I accept this.*handled again/] : []
      for (const loss of losses) await sheet.getByRole('checkbox', { name: loss }).check()
      await sheet.getByRole('button', { name: index === 0 ? 'Sign and deploy' : 'Sign the new version' }).click()
      await sheet.getByRole('link', { name: 'Open the deployment' }).click()
      await page.waitForURL(/\/deployments\/0x/)
      await page.getByRole('tab', { name: 'Integration' }).click()
      await expect(page.getByText(`Messages from ${TITLES[sender]}`)).toBeVisible()
      await page.getByRole('tab', { name: 'Runs' }).click()

      const { headers, query = {}, body } = messageOf(sender, JSON.stringify({ id: `evt_${sender}`, price: '1' }))
      const hook = `/api/v1${new URL(page.url()).pathname}/hook?${new URLSearchParams(query)}`
      const send = (data: string) => page.request.post(hook, { headers: { ...headers }, data })
      // The webhook route learns of the new version shortly after it was signed.
      await expect.poll(async () => (await send(body)).status()).toBe(200)
      const { runId } = await (await send(body)).json()
      await expect(page.locator(`a[href="/runs/${runId}"]`).first()).toBeVisible()
      if (sender !== 'tradingview') expect((await send(`${body} `)).status()).toBe(401)
    })
  }

  await test.step('the page says why messages were refused, and sends one itself', async () => {
    await expect(page.getByText('The signature does not match the message.').first()).toBeVisible()
    await page.getByRole('tab', { name: 'Integration' }).click()
    await page.getByRole('button', { name: 'Send a test message' }).click()
    await expect(page.getByText('The test message was accepted, and its run has started')).toBeVisible()
    await page.getByRole('tab', { name: 'Runs' }).click()
    await page.getByRole('link', { name: 'View run', exact: true }).first().click()
    await page.waitForURL(/\/runs\/0x/)
    await expect(page.getByText('Settled').first()).toBeVisible()
  })
})
