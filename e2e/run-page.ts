import type { Page } from '@playwright/test'

/** Opens a folded part of a run’s page. */
export const unfold = (page: Page, title: 'Signatures' | 'Event log'): Promise<void> =>
  page.locator('summary', { hasText: new RegExp(`^${title}`) }).click()
