import { readdirSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { readLabels } from '../doc-labels'
import { capture, waitUntilIdle, withProduct } from './product'
import type { Example, Reader } from './reader'

const root = path.resolve(import.meta.dirname, '../..')
const VIEWPORT = { width: 1440, height: 900 }
const STEP_TIMEOUT_MS = 120_000

/**
 * Retakes the pictures of the README and the manual. Each file in `docs/` beside this one performs the example of the page with its name.
 * `names` selects pages; without any, all are taken. Returns whether every example could be completed.
 */
export function takeDocsPictures(names: readonly string[]): Promise<boolean> {
  const known = readdirSync(path.join(import.meta.dirname, 'docs')).flatMap((file) => /^([a-z-]+)\.ts$/.exec(file)?.[1] ?? [])
  const unknown = names.filter((name) => !known.includes(name))
  if (unknown.length > 0) throw new Error(`No page is called ${unknown.join(', ')}. The pages with pictures are: ${known.join(', ')}.`)

  return withProduct(async (browser, baseURL) => {
    let complete = true
    for (const name of names.length > 0 ? names : known) {
      const { follow }: { follow: Example } = await import(`./docs/${name}.ts`)
      const context = await browser.newContext({ baseURL, viewport: VIEWPORT, colorScheme: 'light', reducedMotion: 'reduce' })
      context.setDefaultTimeout(STEP_TIMEOUT_MS)
      const page = await context.newPage()
      try {
        await follow(readerOf(page, name === 'readme' ? 'README.md' : `docs/${name}.md`))
      } catch (error) {
        complete = false
        const failure = `test-results/docs-pictures-${name}.png`
        await capture(page, { path: path.join(root, failure) })
        console.error(`failed ${name}, see ${failure}: ${error instanceof Error ? error.message : error}`)
      }
      await context.close()
    }
    return complete
  })
}

function readerOf(page: Page, markdownFile: string): Reader {
  const { label } = readLabels(markdownFile)
  return {
    page,
    label,
    button: (name) => page.getByRole('button', { name: label(name), exact: true }).first(),
    async save(file, part) {
      // The pointer would leave a hover state or a tooltip in the picture.
      await page.mouse.move(0, 0)
      await waitUntilIdle(page)
      await capture(part ?? page, { path: path.join(root, file) })
      console.log(`taken  ${file}`)
    },
  }
}
