import { gzipSync } from 'node:zlib'
import type { Browser } from '@playwright/test'

/** The most JavaScript that a page may bring before anyone touches it, kB after gzip. */
export const LIMITS_KB: Readonly<Record<string, number>> = {
  '/workflows': 250,
  '/deployments': 250,
  '/runs': 250,
  '/templates': 250,
  '/chain': 250,
  '/operator': 250,
  '/network': 250,
  '/settings': 250,
  '/docs': 250,
  '/w/new': 350,
}

/** Parts that come to a page which nobody touches wait longer than this, ms; they are no part of it. */
const LATE_MS = 4000

/** The JavaScript that a page loads before anyone touches it, in kB after gzip. */
export async function pageWeightKb(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage()
  const sizes: Promise<number>[] = []
  page.on('response', (response) => {
    if (response.request().resourceType() === 'script' && response.ok())
      sizes.push(response.body().then((body) => gzipSync(body, { level: 9 }).length))
  })
  await page.addInitScript((lateMs) => {
    const { setTimeout: wait } = window
    Object.assign(window, { setTimeout: (work: () => void, ms = 0, ...given: []) => (ms > lateMs ? 0 : wait(work, ms, ...given)) })
  }, LATE_MS)
  await page.goto(url, { waitUntil: 'networkidle' })
  // On a busy machine a script may come while others are read, and could not be read once the page is closed.
  for (let read = 0; read < sizes.length; read++) await sizes[read]
  page.removeAllListeners('response')
  const total = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
  await page.close()
  return total / 1000
}
