import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import AxeBuilder from '@axe-core/playwright'
import { expect } from '@playwright/test'
import { installTestWallet, shownByWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { test } from './test.fixture'

const VALUE = 'sk-journey-5b1f0c77'

test('an owner signs in, seals a secret and deletes it, and nothing ever shows its value again', async ({ page, context }) => {
  await installTestWallet(context, { uris: ['//Keeper'] })
  const main = await signIn(page)
  await main.getByRole('button', { name: 'Add a secret' }).click()
  expect(await shownByWallet(page)).toEqual([
    expect.stringMatching(
      /^Phat Bricks: sign in, to manage your secrets, runs and publishing\nSign this only at: http:\/\/127\.0\.0\.1:\d+\n(.*\n){4}Signed in until: .* UTC\nAccount: 5/,
    ),
  ])

  const dialog = page.getByRole('dialog')
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((key) => navigator.clipboard.writeText(key), VALUE)
  for (const name of ['Name', 'Value', 'Allowed hosts']) {
    const field = dialog.getByRole('textbox', { name })
    await expect(field).toBeFocused()
    await page.keyboard.press('ControlOrMeta+V')
    await expect(field).toHaveValue(name === 'Value' ? VALUE : '')
    if (name !== 'Value') await expect(field).toHaveAccessibleDescription(/looks like a key/)
    await page.keyboard.press('Tab')
  }
  await expect(dialog.getByLabel('Value')).toHaveCSS('-webkit-text-security', 'disc')
  await expect(dialog.locator('[type=password]')).toHaveCount(0)
  await dialog.getByRole('textbox', { name: 'Name' }).fill('api-key')
  await dialog.getByLabel('Value').fill('short')
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(dialog.getByText(/at least 8 characters: shorter/i)).toBeVisible()
  await expect(dialog.getByRole('textbox', { name: 'Name' })).toHaveValue('API_KEY')
  await dialog.getByRole('textbox', { name: 'Allowed hosts' }).fill('api.example.com, API.example.com:8443')
  await dialog.getByLabel('Value').fill(VALUE)
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(dialog).toBeHidden()

  const row = main.getByRole('row').filter({ hasText: 'API_KEY' })
  await expect(row).toContainText('api.example.com:8443')
  await expect(row).toContainText('never')
  await page.reload()
  await expect(row).toBeVisible()
  const listed = await page.request.get('/api/v1/secrets')
  expect(listed.status()).toBe(200)
  expect(await listed.text()).not.toContain(VALUE)
  expect(await page.content()).not.toContain(VALUE)
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .analyze()
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical').map(({ id }) => id)).toEqual([])

  await row.getByRole('button', { name: 'Delete API_KEY' }).click()
  await page.getByRole('dialog').or(page.getByRole('alertdialog')).getByRole('button', { name: 'Delete' }).click()
  await expect(main.getByText('No secrets yet')).toBeVisible()
  await main.getByRole('button', { name: 'Sign out' }).click()
  await expect(main.getByText('Sign in to see your secrets')).toBeVisible()
  expect((await page.request.get('/api/v1/secrets')).status()).toBe(401)
})

test('an owner adds an alert channel, and is shown why its test message could not be sent', async ({ page, context }) => {
  let asked = 0
  const hook = createServer((_, response) => {
    asked++
    response.end('{}')
  })
  await new Promise<void>((done) => hook.listen(0, '127.0.0.1', done))
  const host = `127.0.0.1:${(hook.address() as AddressInfo).port}`
  await installTestWallet(context, { uris: ['//Watcher'] })
  const main = await signIn(page)
  await main.getByRole('button', { name: 'Add alert channel' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'Channel type' }).click()
  await page.getByRole('option', { name: 'Webhook' }).click()
  await dialog.getByRole('textbox', { name: 'Webhook URL' }).fill(`http://${host}/private-part`)
  await dialog.getByRole('button', { name: 'Save and send a test message' }).click()
  await expect(dialog).toBeHidden()

  // The engine keeps out of its own network.
  await expect(main.getByText('could not be sent: 127.0.0.1 is not on the public internet')).toBeVisible()
  expect(asked).toBe(0)
  expect(await (await page.request.get('/api/v1/notices')).text()).not.toContain('private-part')
  await main.getByRole('button', { name: 'Remove alert channel' }).click()
  await expect(main.getByText('Nobody is alerted when a deployment fails')).toBeVisible()
  await new Promise((done) => hook.close(done))
})
