import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, type Page } from '@playwright/test'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'
import { test } from './test.fixture'

const run = promisify(execFile)
const phat = path.resolve(import.meta.dirname, '../../phat.mjs')

/** Starts a run by hand; gives the address of the newest that ended as it should. */
async function runUntil(page: Page, deployment: string, end: string): Promise<string> {
  await page.goto(deployment)
  await page.getByRole('button', { name: 'Run now' }).click()
  const ended = page.getByRole('row').filter({ hasText: end }).first()
  await expect(ended).toBeVisible({ timeout: 120_000 })
  return (await ended.locator('a[href^="/runs/0x"]').first().getAttribute('href')) ?? ''
}

test('workers that sign two reports are struck with proof, and behave again when told', async ({ page, context }, info) => {
  test.setTimeout(400_000)
  await installTestWallet(context, { uris: ['//Doubter'] })
  await signIn(page)
  const faults = async () => (await page.request.get('/api/v1/network/faults')).json()
  const { parts, seed, owner } = await faults()

  try {
    // Only in runs of this owner: other journeys go on beside it.
    await page.goto('/network/strikes')
    await page.getByLabel('Sign two reports').fill('100')
    await page.getByRole('combobox', { name: 'In whose runs' }).click()
    await page.getByRole('option', { name: 'Only mine' }).click()
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page.getByRole('button', { name: 'Have all behave' })).toBeVisible()
    expect(await faults()).toMatchObject({ parts: { equivocate: 100 }, owner: expect.stringMatching(/^0x/) })

    await page.goto('/templates')
    await page.getByRole('button', { name: /^Use .*demo/i }).click()
    await page.waitForURL(/\/w\//)
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    const sheet = page.getByRole('dialog')
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
    const deployment = page.url()

    const failed = await runUntil(page, deployment, 'Failed')
    await page.goto('/network/strikes')
    const strike = page
      .getByRole('row')
      .filter({ hasText: 'signed two reports' })
      .filter({ has: page.locator(`a[href="${failed}"]`) })
    await expect(strike.first()).toBeVisible({ timeout: 30_000 })
    const [download] = await Promise.all([page.waitForEvent('download'), strike.first().getByRole('link', { name: 'Download' }).click()])
    const file = info.outputPath('offence.json')
    await download.saveAs(file)
    expect((await run(process.execPath, [phat, 'verify', file])).stdout).toContain('signed two different answers')

    await strike.first().locator('a[href^="/network/server/workers/"]').click()
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Worker')
    await expect(strike.first()).toBeVisible()
    await page.goto('/network/strikes')

    await page.getByRole('button', { name: 'Have all behave' }).click()
    await expect(page.getByRole('button', { name: 'Have all behave' })).toBeHidden()
    await runUntil(page, deployment, 'Settled')
  } finally {
    await page.request.put('/api/v1/network/faults', { data: { parts, seed, owner } })
  }
})
