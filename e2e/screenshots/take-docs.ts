import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { readLabels } from '../doc-labels'
import { allowedHostsOf, type PageServer, startPageServer } from './page-servers'
import { capture, waitUntilIdle, withProduct } from './product'
import type { Example, Reader } from './reader'

const root = path.resolve(import.meta.dirname, '../..')
const VIEWPORT = { width: 1440, height: 900 }
const STEP_TIMEOUT_MS = 120_000

function fileOf(name: string): string {
  if (name === 'readme') return 'README.md'
  const reference = `docs/reference/${name}.md`
  return existsSync(path.join(root, reference)) ? reference : `docs/${name}.md`
}

const markdownOf = (name: string) => readFileSync(path.join(root, fileOf(name)), 'utf8')

/**
 * Retakes the pictures of the README and the manual. Each file in `docs/` beside this one performs the example of the page with its name.
 * `names` selects pages; without any, all are taken. Returns whether every example could be completed.
 */
export function takeDocsPictures(names: readonly string[]): Promise<boolean> {
  const known = readdirSync(path.join(import.meta.dirname, 'docs')).flatMap((file) => /^([a-z-]+)\.ts$/.exec(file)?.[1] ?? [])
  const unknown = names.filter((name) => !known.includes(name))
  if (unknown.length > 0) throw new Error(`No page is called ${unknown.join(', ')}. The pages with pictures are: ${known.join(', ')}.`)

  const chosen = names.length > 0 ? names : known
  const takeAll = async (browser: Browser, baseURL: string) => {
    let complete = true
    for (const name of chosen) {
      const { follow }: { follow: Example } = await import(`./docs/${name}.ts`)
      const context = await browser.newContext({ baseURL, viewport: VIEWPORT, colorScheme: 'light', reducedMotion: 'reduce' })
      context.setDefaultTimeout(STEP_TIMEOUT_MS)
      const page = await context.newPage()
      const servers: PageServer[] = []
      try {
        await follow(readerOf(page, name, servers))
      } catch (error) {
        complete = false
        const failure = `test-results/docs-pictures-${name}.png`
        await capture(page, { path: path.join(root, failure) })
        console.error(`failed ${name}, see ${failure}: ${error instanceof Error ? error.message : error}`)
      }
      for (const server of servers) await server.stop()
      await context.close()
    }
    return complete
  }
  return withProduct(takeAll, { PHAT_ALLOW_HOSTS: chosen.map(markdownOf).flatMap(allowedHostsOf).join(',') })
}

/** `servers` collects the servers that the example starts. */
function readerOf(page: Page, pageName: string, servers: PageServer[]): Reader {
  const { label } = readLabels(fileOf(pageName))
  const markdown = markdownOf(pageName)
  return {
    page,
    label,
    button: (name) => page.getByRole('button', { name: label(name), exact: true }).first(),
    markdown,
    async serve(text) {
      const server = await startPageServer(markdown, text)
      servers.push(server)
      return server
    },
    async save(file, part) {
      // The pointer would leave a hover state or a tooltip in the picture.
      await page.mouse.move(0, 0)
      await waitUntilIdle(page)
      await capture(part ?? page, { path: path.join(root, file) })
      console.log(`taken  ${file}`)
    },
  }
}
