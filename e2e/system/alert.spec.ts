import { randomUUID } from 'node:crypto'
import { expect } from '@playwright/test'
import { brick, openEmpty, startGuide } from '../journeys/editor.fixture'
import { add, answer, field, savedWith } from '../journeys/guide.fixture'
import { test } from '../journeys/test.fixture'
import { messagesAt } from '../receiver'
import { installTestWallet } from '../wallet/install-test-wallet'

test('an alert that was drawn by mouse fires once when a line is crossed', async ({ page, context }) => {
  const receiver = process.env.PHAT_E2E_RECEIVER
  test.skip(!receiver, 'The instance under test was started without a receiver.')
  const alertUrl = `http://${receiver}/${randomUUID()}`
  // Delivery is at least once, so messages with the same idempotency key count as one.
  const alerts = async () => [...new Map((await messagesAt(alertUrl)).map(({ idempotencyKey, body }) => [idempotencyKey, body])).values()]
  await installTestWallet(context, { uris: ['//Alerted'] })
  await test.step('draw it', async () => {
    await openEmpty(page)
    await startGuide(page)
    await page.getByRole('button', { name: /^At an interval/ }).click()
    await field(page, 'everyMs').locator('input').first().fill('0.25')
    await answer(page, /^A price/)
    await page.getByRole('button', { name: 'More settings' }).click()
    await page.getByRole('switch', { name: /^Demo market/ }).click()
    await answer(page, /^Their median/)
    await answer(page, /^It crossed a limit/)
    // The demo market’s price lies above this line from the first run on.
    await field(page, 'upper').locator('input').fill('2')
    await field(page, 'lower').locator('input').fill('1')
    await add(page, 'Notify')
    await field(page, 'url').locator('input').fill(alertUrl)
    await page.getByRole('radio', { name: 'As often as Hysteresis allows' }).check()
    // What is deployed writes to a chain too: the price at which the line was crossed.
    await brick(page, 'Hysteresis').click()
    await add(page, 'Feed write')
    await savedWith(page, [
      ...['median.value → notify.value', 'hysteresis.turnedOn → notify.run'],
      ...['median.value → feed-write.value', 'hysteresis.turnedOn → feed-write.run'],
    ])
    await expect(page.getByText('Compiles').first()).toBeVisible()
  })

  await test.step('deploy it', async () => {
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = page.getByRole('dialog')
    await sheet.getByRole('button', { name: 'Connect wallet' }).click()
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
  })

  await test.step('it fires once, and stays silent while the price stays above', async () => {
    await expect.poll(alerts).toHaveLength(1)
    const deployment = new URL(page.url()).pathname.split('/').at(-1)
    const silent = async () => (await (await page.request.get(`/api/v1/runs?deployment=${deployment}&status=skipped`)).json()).runs.length
    await expect.poll(silent).toBeGreaterThanOrEqual(2)
    expect(await alerts()).toEqual([expect.stringContaining('The agreed value is')])
  })
  await page.getByRole('button', { name: 'Pause' }).click()
  await expect(page.getByRole('button', { name: 'Resume' })).toBeVisible()
})
