import type { Page } from '@playwright/test'
import { dropFile, FEED_JOB, FEED_SENTENCE, withoutLiveSources } from '../../drafts'
import { expect, open } from '../shared-steps'
import type { State } from '../state'

async function say(page: Page, sentence: string) {
  await withoutLiveSources(page)
  await open(page, '/w/new')
  await page.getByRole('textbox', { name: 'Say what you want' }).fill(sentence)
  await page.keyboard.press('Enter')
}

/** The window in which a sentence or a job becomes a graph. */
export const draftStates: readonly State[] = [
  {
    name: 'draft-sentence',
    steps: async ({ page }) => {
      await say(page, FEED_SENTENCE)
      await page.getByRole('button', { name: 'Use the demo market' }).click()
      await expect(page.getByText('Agreed value')).toBeVisible()
    },
  },
  {
    name: 'draft-question',
    steps: async ({ page }) => {
      await say(page, 'a price feed')
      await expect(page.getByTestId('question')).toBeVisible()
    },
  },
  {
    name: 'draft-job',
    steps: async ({ page }) => {
      await withoutLiveSources(page)
      await open(page, '/')
      await dropFile(page, 'btc-usd.toml', FEED_JOB)
      await expect(page.getByTestId('question')).toBeVisible()
    },
  },
]
