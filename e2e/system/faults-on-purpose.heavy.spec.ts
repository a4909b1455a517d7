import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, type Page } from '@playwright/test'
import { PHAT } from '../instance'
import { test } from '../journeys/test.fixture'
import { installTestWallet } from '../wallet/install-test-wallet'
import { signIn } from '../wallet/sign-in'

const run = promisify(execFile)

/** Starts a run manually, and returns the address of the deployment's newest run with the outcome `end`. */
async function runUntil(page: Page, deployment: string, end: string): Promise<string> {
  if (page.url() !== deployment) await page.goto(deployment)
  await page.getByRole('button', { name: 'Run now' }).click()
  const ended = page.getByRole('row').filter({ hasText: end }).first()
  await expect(ended).toBeVisible()
  return (await ended.locator('a[href^="/runs/0x"]').first().getAttribute('href')) ?? ''
}

test(
  'workers that sign two reports are struck with proof, and behave again when told',
  { tag: '@heavy' },
  async ({ page, context }, info) => {
    await installTestWallet(context, { uris: ['//Doubter'] })
    await signIn(page)
    const faults = async () => (await page.request.get('/api/v1/network/faults')).json()
    const { parts, seed, owner } = await faults()

    try {
      // The faults are a setting of the instance. They are limited to this owner's runs, and no other test reads or changes them.
      await page.goto('/network/strikes')
      await page.getByLabel('Double-sign').fill('100')
      await page.getByRole('combobox', { name: 'Affected runs' }).click()
      await page.getByRole('option', { name: 'Only mine' }).click()
      await page.getByRole('button', { name: 'Apply' }).click()
      await expect(page.getByRole('button', { name: 'Clear faults' })).toBeVisible()
      expect(await faults()).toMatchObject({ parts: { equivocate: 100 }, owner: expect.stringMatching(/^0x/) })

      const workflow = await (await page.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })).json()
      await page.goto(`/w/${workflow.id}`)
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
      await expect(strike.first()).toBeVisible()
      const [download] = await Promise.all([page.waitForEvent('download'), strike.first().getByRole('link', { name: 'Download' }).click()])
      const file = info.outputPath('offence.json')
      await download.saveAs(file)
      expect((await run(process.execPath, [PHAT, 'verify', file])).stdout).toContain('signed two different answers')

      await strike.first().locator('a[href^="/network/server/workers/"]').click()
      await expect(page.getByRole('heading', { level: 1 })).toContainText('Worker')
      await expect(strike.first()).toBeVisible()
      await page.goBack()

      await page.getByRole('button', { name: 'Clear faults' }).click()
      await expect(page.getByRole('button', { name: 'Clear faults' })).toBeHidden()
      await runUntil(page, deployment, 'Settled')
    } finally {
      await page.request.put('/api/v1/network/faults', { data: { parts, seed, owner } })
    }
  },
)
