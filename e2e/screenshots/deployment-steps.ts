import type { Locator, Page } from '@playwright/test'
import type { Reader } from './reader'

/** Deploys the workflow that is open in the editor, and opens the deployment’s page. */
export async function deployWithThrowawayKey({ page, label, button }: Reader): Promise<void> {
  for (const name of ['Deploy', 'Use a throwaway key', 'Sign and deploy']) await button(name).click()
  await page.getByRole('link', { name: label('Open the deployment') }).click()
  await page.waitForURL(/\/deployments\/0x/)
}

/** The card whose heading starts with this title. */
export const cardOf = (page: Page, title: string): Locator =>
  page.locator('section', { has: page.getByRole('heading', { name: new RegExp(`^${title}`) }) }).last()

/** Waits until a deployment’s page shows the feed’s value and is healthy. The health is polled less often than the value. */
export async function waitForHealthyFeed(page: Page): Promise<void> {
  await page.locator('[data-feed-value]').waitFor()
  await page.getByText('Healthy', { exact: true }).first().waitFor()
}
