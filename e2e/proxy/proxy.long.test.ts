import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type Browser, chromium } from '@playwright/test'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { type Installed, installProduct } from '../install'
import { type Instance, startInstance } from '../instance'
import { resolveBrowser } from '../resolve-browser'
import { checkApi, checkLiveRun, checkPages, submitAccessToken, TOKEN, visit } from './checks.fixture'
import { isInstalled, startProxy } from './start-proxy.fixture'

const log = path.resolve(import.meta.dirname, '../../test-results/proxy.log')
let browser: Browser

beforeAll(async () => {
  const { from: _, env, ...options } = resolveBrowser()
  browser = await chromium.launch({ ...options, env: { ...process.env, ...env } })
})
afterAll(() => browser.close())

async function behind(...given: Parameters<typeof startProxy>): Promise<string> {
  const { url, stop } = await startProxy(...given)
  onTestFinished(stop)
  return url
}

describe('the installed package under a path', () => {
  let installed: Installed
  let instance: Instance
  beforeAll(async () => {
    installed = installProduct()
    instance = await startInstance({ log, phat: installed.phat, env: { BASE_PATH: '/phat', PHAT_ACCESS_TOKEN: TOKEN } })
  }, 1_200_000)
  afterAll(async () => {
    await instance?.stop()
    installed?.remove()
  })

  for (const name of ['nginx', 'caddy', 'traefik'] as const)
    test.runIf(name === 'nginx' || isInstalled(name))(`behind ${name} with TLS one signs in, deploys and watches a run`, async () => {
      const url = await behind(name, instance.url)
      await visit(browser, url, async (page) => {
        await checkLiveRun(page, url, instance.home)
        await checkPages(page, url)
        await checkApi(page, url)
      })
    })

  test.each(['', 'proxy_set_header Host $host;'])('with "%s" for the Host of nginx, the login names the right line', async (wrong) => {
    const right = 'proxy_set_header Host $http_host;'
    const page = await browser.newPage({ ignoreHTTPSErrors: true })
    await submitAccessToken(page, await behind('nginx', instance.url, (text) => text.replace(right, wrong)))
    expect(await page.getByText('its request arrived with').innerText()).toContain(right)
    await page.close()
  })
})

test('a clone gets a path, another one, and none', async () => {
  const home = mkdtempSync(path.join(os.tmpdir(), 'phat-moved-'))
  chmodSync(home, 0o711)
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  // The second is also the path of a page.
  for (const BASE_PATH of ['/tools/phat', '/docs', '']) {
    const instance = await startInstance({ log, home, env: { BASE_PATH, PHAT_ACCESS_TOKEN: TOKEN } })
    try {
      const url = await behind('nginx', instance.url, (text) => text.replace('^/phat', `^${BASE_PATH}`))
      await visit(browser, url, (page) => checkPages(page, url).then(() => checkApi(page, url)))
    } finally {
      await instance.stop()
    }
  }
})
