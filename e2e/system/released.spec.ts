import { expect } from '@playwright/test'
import { test } from '../csp-test.fixture'
import { type Expected, startReleased } from '../released/installation.fixture'
import { readReleased, releases } from '../released/releases.fixture'

// Everything that the API can show about these installations is tested in e2e/released/installations.system.test.ts.
for (const { commit, folder } of releases)
  test(`the pages list the deployments of release ${commit}`, async ({ page }) => {
    const { deployments, throwaway } = readReleased<Expected>(folder, 'expected.json')
    const installation = await startReleased(folder)
    try {
      if (throwaway) await page.setExtraHTTPHeaders({ authorization: `Bearer ${throwaway.accessToken}` })
      await page.goto(`${installation.url}/deployments`)
      for (const { name } of deployments) await expect(page.getByRole('link', { name })).toBeVisible()
    } finally {
      await installation.stop()
    }
  })
