import { chromium } from '@playwright/test'
import { expect, test } from 'vitest'
import { resolveBrowser } from '../../../e2e/resolve-browser'
import { networkScript } from './browser-script.fixture'
import { hashesOf } from './hashes.fixture'

test('a network in a real browser has the state hash that it has in Node', async () => {
  const { executablePath, args, env } = resolveBrowser()
  const browser = await chromium.launch({
    args,
    ...(executablePath === undefined ? {} : { executablePath }),
    ...(env === undefined ? {} : { env: { ...process.env, ...env } }),
  })
  try {
    const page = await browser.newPage({ timezoneId: 'Asia/Kathmandu', locale: 'tr-TR' })
    await page.addScriptTag({ content: networkScript() })
    expect(await page.evaluate(`hashesOf('7')`)).toEqual(hashesOf('7'))
  } finally {
    await browser.close()
  }
}, 120_000)
