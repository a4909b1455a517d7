import { expect } from '@playwright/test'
import { findSeriousViolations } from '../accessibility'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { test } from './test.fixture'

test('an admin stops a deployment whose owner’s key is lost, and its stake is kept for the owner', async ({ page, browser }) => {
  const ask = async (address: string) => (await page.request.get(`/api/v1/${address}`)).json()

  const id = await test.step('an owner deploys, deletes the workflow, and is gone with the key', async () => {
    const context = await browser.newContext()
    await installTestWallet(context, { uris: ['//Forgetful'] })
    const theirs = await context.newPage()
    await signIn(theirs)
    const workflow = await (await theirs.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })).json()
    await theirs.goto(`/w/${workflow.id}`)
    await theirs.getByRole('button', { name: 'Deploy', exact: true }).click()
    await theirs.getByRole('button', { name: 'Sign and deploy' }).click()
    await theirs.getByRole('link', { name: 'Open the deployment' }).click()
    await theirs.getByRole('button', { name: 'Run now' }).click()
    await expect(theirs.locator('main a[href^="/runs/0x"]').first()).toBeVisible()
    await expect(await theirs.request.delete(`/api/v1/workflows/${workflow.id}`)).toBeOK()
    const deployment = new URL(theirs.url()).pathname.split('/').at(-1) ?? ''
    await expect.poll(async () => (await ask(`deployments/${deployment}`)).health.lastOutcome, { timeout: 30_000 }).toBe('succeeded')
    await context.close()
    return deployment
  })
  const { owner, stakePha } = await ask(`deployments/${id}`)
  const before = await ask(`owners/${owner}`)
  const row = page.getByRole('row').filter({ has: page.locator(`a[href="/deployments/${id}"]`) })
  const dialog = page.getByRole('dialog')
  async function find() {
    await page.goto('/operator')
    await expect(page.getByRole('table', { name: 'Usage' })).toBeVisible()
    await page.getByRole('searchbox').fill(id)
    await expect(page.getByRole('row')).toHaveCount(2)
  }

  await test.step('the admin finds it by its owner, and pauses it with a reason', async () => {
    await find()
    await page.getByRole('radio', { name: 'Owners' }).click()
    await expect(row).toHaveCount(0)
    await page.getByTitle(/^Deployments of /).click()
    await page.getByRole('button', { name: 'Storage' }).click()
    await expect(page.getByRole('columnheader', { name: 'Storage' })).toHaveAttribute('aria-sort', 'descending')
    await row.getByRole('button', { name: /^Pause/ }).click()
    await dialog.getByRole('button', { name: 'Pause' }).click()
    await expect(dialog.getByText('Enter a reason. The owner will see it.')).toBeVisible()
    await dialog.getByLabel('Reason').fill('Nobody answers for it.')
    await page.keyboard.press('Enter')
    await expect(row).toContainText('Paused by an admin')
  })

  await test.step('the outside monitor refuses a text that is not a URL', async () => {
    await page.getByLabel('Ping URL').fill('my check')
    await page.keyboard.press('Enter')
    await expect(page.getByText('The monitor was not changed')).toBeVisible()
  })

  await test.step('its page says so, and it and its run show the workflow', async () => {
    await row.getByRole('link').click()
    await expect(page.getByRole('status').filter({ hasText: 'Paused by an admin.' })).toContainText('Nobody answers for it.')
    await page.getByRole('tab', { name: 'Settings' }).click()
    const oracle = page.getByRole('region', { name: 'Bricks of version 1' }).getByRole('button', { name: /^Price oracle/ })
    await oracle.click()
    await expect(page.getByRole('region', { name: 'Settings of Price oracle' })).toContainText('ETH/USD')
    expect(await findSeriousViolations(page)).toEqual([])
    await page.goto(`/runs/${(await ask(`deployments/${id}`)).lastRun.id}`)
    await expect(oracle).toBeVisible()
  })

  await test.step('the admin resumes it, and then closes it', async () => {
    await find()
    await row.getByRole('button', { name: /^Resume/ }).click()
    await dialog.getByRole('button', { name: 'Resume' }).click()
    await expect(row).toContainText('Healthy')
    await row.getByRole('button', { name: /^Close/ }).click()
    await dialog.getByLabel('Reason').fill('Its owner’s key is lost.')
    await dialog.getByRole('button', { name: 'Close permanently' }).click()
    await expect(row).toContainText('Closed by an admin')
  })

  expect(stakePha).toBeGreaterThan(0)
  expect(await ask(`deployments/${id}`)).toMatchObject({ status: 'closed', nextDueMs: null })
  expect(await ask(`owners/${owner}`)).toMatchObject({
    balancePha: before.balancePha + stakePha,
    stakedPha: before.stakedPha - stakePha,
    nextNonce: before.nextNonce,
  })
})
