import { expect } from '@playwright/test'
import type { Evidence } from '@/engine/core'
import { test } from '../csp-test.fixture'
import { type Expected, startReleased } from '../released/installation.fixture'
import { readReleased, releases } from '../released/releases.fixture'

// e2e/released/installations.system.test.ts checks the releases through the API. The pages get the data that has had the most migrations.
test('the pages list the deployments of the first release, and check the signatures of one of its runs', async ({ page }) => {
  const folder = releases.find(({ commit }) => commit === 'bcccaf7')?.folder ?? ''
  // The recorded runs grow older every day, and the installation’s own retention rule would prune their evidence.
  const installation = await startReleased(folder, 'installation.tar.br', { PHAT_KEEP_DETAILS: 'all' })
  try {
    await page.goto(`${installation.url}/deployments`)
    for (const { name } of readReleased<Expected>(folder, 'expected.json').deployments)
      await expect(page.getByRole('link', { name })).toBeVisible()
    await page.goto(`${installation.url}/runs/${readReleased<Evidence>(folder, 'evidence.json').run.id}`)
    // Today’s bricks compute another result for this run.
    await expect(page.getByRole('heading', { name: 'Signed, not replayed' })).toBeVisible()
  } finally {
    await installation.stop()
  }
})
