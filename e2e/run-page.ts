import { expect, type Page } from '@playwright/test'

/** Unfolds the proof on a run’s page, unless it has opened by itself. */
export async function openProof(page: Page): Promise<void> {
  const proof = page.locator('details#proof')
  // A failed check can open the proof just before the click, which then folds it.
  await expect(async () => {
    if ((await proof.getAttribute('open')) === null) await proof.locator('> summary').click()
    expect(await proof.getAttribute('open')).not.toBeNull()
  }).toPass({ timeout: 90_000 })
}
