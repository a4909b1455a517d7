import path from 'node:path'
import { type Browser, chromium, type Locator, type Page, type PageScreenshotOptions } from '@playwright/test'
import { startInstance } from '../instance'
import { resolveBrowser } from '../resolve-browser'

const IDLE_TIMEOUT_MS = 3_000
/** Hides the overlay that `npm run dev` adds to pages. */
const HIDE_DEV_OVERLAY = 'nextjs-portal { display: none }'
const log = path.resolve(import.meta.dirname, '../../test-results/instance.log')

/** Runs `work` with a browser and the URL of a new installation, or of the running one that PHAT_E2E_URL names. `env` applies to a new one. */
export async function withProduct<T>(work: (browser: Browser, base: string) => Promise<T>, env: Record<string, string> = {}): Promise<T> {
  const given = process.env.PHAT_E2E_URL
  const instance = given === undefined ? await startInstance({ log, env }) : undefined
  let browser: Browser | undefined
  try {
    const { executablePath, args, env: browserEnv } = resolveBrowser()
    browser = await chromium.launch({
      args,
      ...(executablePath === undefined ? {} : { executablePath }),
      ...(browserEnv === undefined ? {} : { env: { ...process.env, ...browserEnv } }),
    })
    return await work(browser, (given ?? instance?.url ?? '').replace(/\/$/, ''))
  } finally {
    await browser?.close()
    await instance?.stop()
  }
}

/** Waits for fonts and pending requests. The wait has a timeout, because an event stream never ends. */
export async function waitUntilIdle(page: Page): Promise<void> {
  await page.evaluate(() => document.fonts.ready.then(() => undefined))
  await page.waitForLoadState('networkidle', { timeout: IDLE_TIMEOUT_MS }).catch(() => {})
}

export const capture = (subject: Page | Locator, options: PageScreenshotOptions) =>
  subject.screenshot({ style: HIDE_DEV_OVERLAY, ...options })
