import type { Locator, Page } from '@playwright/test'
import type { PageServer } from './page-servers'
import { waitUntilIdle } from './product'

/** A reader of one page of the manual, who performs its example in a new browser context. */
export interface Reader {
  page: Page
  /** Returns a label, and throws unless the page quotes it in bold. The page and its pictures therefore cannot drift apart. */
  label(name: string): string
  /** The first button with a label that the page quotes. */
  button(name: string): Locator
  /** The page’s Markdown. */
  markdown: string
  /** Starts the page’s `node -e` command that contains a text. It is stopped at the end of the example. */
  serve(text: string): Promise<PageServer>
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

/** Drafts the page’s sentence that starts with a text, and returns the draft’s dialog. */
export async function draftSentence({ page, label, button, markdown }: Reader, start: string): Promise<Locator> {
  const sentence = markdown.split('\n').find((line) => line.startsWith(start))
  if (sentence === undefined) throw new Error(`No line of the page starts with “${start}”.`)
  await page.goto('/workflows')
  await waitUntilIdle(page)
  await page.getByRole('textbox', { name: label('Say what you want') }).fill(sentence)
  await button('Draft').click()
  return page.getByRole('dialog', { name: /^Draft from/ })
}
