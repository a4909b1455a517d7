import type { Locator, Page } from '@playwright/test'

/** A reader of one page of the manual, who performs its example in a new browser context. */
export interface Reader {
  page: Page
  /** Returns a label, and throws unless the page quotes it in bold. The page and its pictures therefore cannot drift apart. */
  label(name: string): string
  /** The first button with a label that the page quotes. */
  button(name: string): Locator
  /** Saves a picture of the window, or of one part of it. `file` is relative to the repository. */
  save(file: string, part?: Locator): Promise<void>
}

/** Performs a page’s example and saves its pictures. */
export type Example = (reader: Reader) => Promise<void>

/** Starts a dry run once the workflow compiles, and waits for its agreed value. */
export async function dryRun({ page, label }: Reader): Promise<void> {
  await page.getByText('Compiles', { exact: true }).waitFor()
  await page
    .getByRole('button', { name: new RegExp(`^${label('Dry run')}`) })
    .first()
    .click()
  await page.getByText('Agreed on').first().waitFor()
}
