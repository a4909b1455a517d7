import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type Browser, expect as baseExpect, type Page } from '@playwright/test'
import { recordCspViolations } from '../policy-violations'
import { installTestWallet } from '../wallet/install-test-wallet'

const expect = baseExpect.configure({ timeout: 60_000 })

/** The access token of the installations that these checks visit. */
export const TOKEN = 'a-token-for-the-walks'

/** Opens the app at `url`, expects a redirect to the login page, and submits the token. */
export async function submitAccessToken(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(page).toHaveURL(`${url}/login?next=%2F`)
  // Input is lost until the page is hydrated.
  await expect(async () => {
    await page.getByLabel('Access token').clear()
    await page.getByLabel('Access token').fill(TOKEN)
    await expect(page.getByRole('button', { name: 'Sign in', exact: true })).toBeEnabled({ timeout: 2_000 })
  }).toPass({ timeout: 60_000 })
  await page.getByRole('button', { name: 'Sign in', exact: true }).click()
}

/** Signs in at `url` and runs `check`. Fails on a page error, a request outside `url`, a missing file or a CSP violation. */
export async function visit(browser: Browser, url: string, check: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1440, height: 900 } })
  context.setDefaultTimeout(60_000)
  const problems: string[] = []
  recordCspViolations(context, problems)
  context.on('weberror', (error) => problems.push(error.error().message))
  context.on('response', (response) => {
    const address = response.url()
    const isMissing = response.status() === 404 && !address.includes('/api/')
    if (!address.startsWith(url) || isMissing) problems.push(`${response.status()} ${address}`)
  })
  try {
    await installTestWallet(context)
    const page = await context.newPage()
    await submitAccessToken(page, url)
    await expect(page).toHaveURL(url)
    const { pathname, protocol } = new URL(url)
    expect(await context.cookies()).toMatchObject([{ path: pathname, secure: protocol === 'https:' }])
    await check(page)
    expect(problems).toEqual([])
  } finally {
    await context.close()
  }
}

async function openTemplate(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/workflows`, { waitUntil: 'networkidle' })
  await expect(page).toHaveURL(url)
  const link = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Templates' })
  await link.click()
  await expect(link).toHaveAttribute('aria-current', 'page')
  await page.getByRole('link', { name: 'ETH/USD demo feed', exact: true }).click()
  await page.waitForURL(`${url}/templates/eth-usd-demo`)
  await page.getByRole('button', { name: 'Open in editor' }).click()
  await page.waitForURL(`${url}/w/*`)
  await expect(page.getByText('Compiles').first()).toBeVisible()
}

/** Exercises each way in which pages build a URL: router, worker, share link, WebAssembly, the docs’ search. */
export async function checkPages(page: Page, url: string): Promise<void> {
  await openTemplate(page, url)
  await page.getByRole('button', { name: /^Dry run/ }).click()
  await expect(page.getByText('Agreed on').first()).toBeVisible()
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(new RegExp(`^${url}/s#`))

  await page.goto(`${url}/docs/operating#storage`)
  await expect(page).toHaveURL(`${url}/docs/data-retention#how-long-runs-are-kept`)

  await page.goto(`${url}/docs/bricks/script`)
  await page.getByRole('button', { name: 'Run it' }).click()
  await expect(page.getByTestId('tried')).toBeVisible()
  await page.keyboard.press('/')
  await page.getByRole('combobox', { name: 'Search the docs' }).fill('traefik')
  await page.getByRole('option', { name: /^Traefik/ }).click()
  await expect(page).toHaveURL(`${url}/docs/reverse-proxy#traefik`)
  const addresses = await page.locator('[href^="/"]').evaluateAll((all) => all.map((one) => (one as HTMLAnchorElement).href))
  expect(addresses).toContain(`${url}/icon.svg`)
  expect(addresses.filter((address) => !address.startsWith(url))).toEqual([])
}

/** Checks the URLs in API replies, and the headers that a cache would read. */
export async function checkApi({ request }: Page, url: string): Promise<void> {
  const { pathname } = new URL(url)
  expect((await (await request.get(`${url}/api/v1/openapi.json`)).json()).servers).toEqual([{ url: pathname }])
  for (const page of ['', '/runs', '/docs/search.gz', '/api/v1/openapi.json'])
    expect((await request.get(`${url}${page}`)).headers()['cache-control'], page).toBe('no-store')
  // The first message passes Next.js, later ones take the webhook fast path; neither needs the token.
  for (const turn of ['first', 'second']) {
    const reply = await request.post(`${url}/api/v1/deployments/0x${'ab'.repeat(32)}/hook`, { data: {}, headers: { cookie: 'none=' } })
    expect(new URL((await reply.json()).type, url).href, turn).toBe(`${url}/docs/errors#deployment_unknown`)
  }
}

/** Deploys, and watches a run from before its first step: the engine of the installation in `home` is suspended until the page has subscribed. */
export async function checkLiveRun(page: Page, url: string, home: string): Promise<void> {
  await openTemplate(page, url)
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const sheet = page.getByRole('dialog')
  await sheet.getByRole('button', { name: 'Connect wallet' }).click()
  await expect(sheet.getByRole('region', { name: 'Text to sign' })).toBeVisible()
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Network.enable')
  let events = 0
  devtools.on('Network.eventSourceMessageReceived', () => events++)
  const engine: number = JSON.parse(readFileSync(path.join(home, 'processes.json'), 'utf8')).engine.pid
  // The feed runs every minute, and a scheduled run must not write the value before the watched run does.
  const untilDueMs = 60_000 - (Date.now() % 60_000)
  if (untilDueMs < 30_000) await page.waitForTimeout(untilDueMs)
  await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
  await sheet.getByRole('link', { name: 'Open the deployment' }).click()
  await page.waitForURL(`${url}/deployments/0x*`)
  await expect(page.getByRole('button', { name: 'Run now' }).first()).toBeEnabled()
  // The supervisor restarts an engine that is suspended for 30 s, so only the run’s page loads meanwhile.
  process.kill(engine, 'SIGSTOP')
  try {
    await page.getByRole('button', { name: 'Run now' }).first().click()
    // A proxy that buffers would hold this answer until the run is over.
    const [stream] = await Promise.all([page.waitForResponse(/\/events(\?|$)/), page.getByRole('button', { name: 'Open the run' }).click()])
    expect(stream.status()).toBe(200)
    events = 0
  } finally {
    process.kill(engine, 'SIGCONT')
  }
  await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
  await expect(page.getByText('Settled').first()).toBeVisible()
  expect(events).toBeGreaterThan(3)
}
