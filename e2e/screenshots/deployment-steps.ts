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
