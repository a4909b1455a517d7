import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { type Browser, expect } from '@playwright/test'
import { callApi, settleDemoRun } from '../api.fixture'
import { test } from '../csp-test.fixture'
import { type Installed, installProduct } from '../install'
import { startInstance } from '../instance'
import { expectNewProjectToWork } from '../new-project.fixture'
import { checkApi, checkPages, TOKEN, visit } from '../proxy/checks.fixture'
import { createProject, WRONG_WIRE_ERROR } from '../typescript-project.fixture'

const root = path.resolve(import.meta.dirname, '../..')

// An installed package is tested with compressed responses, as browsers get them.
test.use({ extraHTTPHeaders: {} })

/** Starts an installed package, settles a run through its API, has its web app and command line verify the run, and calls `more`. */
async function expectRunToSettle(browser: Browser, { phat }: Installed, more?: (url: string) => Promise<void>): Promise<void> {
  const instance = await startInstance({ log: test.info().outputPath('instance.log'), phat })
  try {
    const page = await browser.newPage({ baseURL: instance.url })
    const { runId } = await settleDemoRun(page.request)
    await page.goto(`/runs/${runId}`)
    await expect(page.getByText(/\d+ valid signatures/)).toBeVisible()
    const file = test.info().outputPath('evidence.json')
    await writeFile(file, JSON.stringify(await callApi(page.request, `runs/${runId}/evidence`)))
    const { stdout } = await promisify(execFile)(process.execPath, [phat, 'verify', file])
    expect(stdout).toContain('A quorum signed every report')
    await page.close()
    await more?.(instance.url)
  } finally {
    await instance.stop()
  }
}

test('installed from a git URL, the product starts and settles a run', async ({ browser }) => {
  // npm installs every development dependency and builds the web app, unless the build cache has these sources.
  test.setTimeout(1_200_000)
  const installed = installProduct(`git+${pathToFileURL(root)}`)
  await expectRunToSettle(browser, installed).finally(installed.remove)
})

test.describe('installed from a tarball', () => {
  test.describe.configure({ mode: 'default' })
  let installed: Installed

  test.beforeAll(() => {
    installed = installProduct()
  })
  test.afterAll(() => installed?.remove())

  test('the product settles a run, the project of phat init works, and the manual’s workflow passes tsc and Vitest and is deployed once', async ({
    browser,
  }) => {
    const { folder, phat } = installed
    await expectRunToSettle(browser, installed, async (url) => {
      await expectNewProjectToWork(folder, url)

      const project = createProject(folder)
      expect(project.tsc(project.sources)).toEqual({ status: 0, output: '' })
      expect(project.tsc(['wrong-wire.ts']).output).toContain(WRONG_WIRE_ERROR)
      const { status, output } = project.vitest()
      expect(status, output).toBe(0)
      const args = [phat, 'deploy', 'feed.ts', '--name', 'Manual', '--url', url, '--key-file', 'owner.key', '--json']
      const deploy = async () => JSON.parse((await promisify(execFile)(process.execPath, args, { cwd: folder })).stdout)
      const first = await deploy()
      expect(first).toMatchObject({ action: 'deploy', deployment: { version: 1 } })
      expect(await deploy()).toMatchObject({ action: 'none', deployment: { id: first.deployment.id, version: 1 } })
    })
  })

  test('the same package serves a second installation under a base path', async ({ browser }, info) => {
    const env = { BASE_PATH: '/tools/phat', PHAT_ACCESS_TOKEN: TOKEN }
    const { url, stop } = await startInstance({ log: info.outputPath('instance.log'), env, phat: installed.phat })
    try {
      expect(new URL(url).pathname).toBe('/tools/phat')
      await visit(browser, url, (page) => checkPages(page, url).then(() => checkApi(page, url)))
      const outside = await fetch(new URL('/api/v1/workflows', url))
      expect([outside.status, await outside.text()]).toEqual([404, expect.stringContaining('is at /tools/phat')])
    } finally {
      await stop()
    }
  })
})
