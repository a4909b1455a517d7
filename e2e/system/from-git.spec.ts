import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { test } from '../csp-test.fixture'
import { installProduct } from '../install'
import { startInstance } from '../instance'
import { walkTheRoad } from './road.fixture'

const root = path.resolve(import.meta.dirname, '../..')

test('the product is installed from a git address, and the same road works there', async ({ browser }, info) => {
  test.setTimeout(1_200_000)
  const installed = installProduct(`git+${pathToFileURL(root)}`)
  const instance = await startInstance({ log: path.join(root, 'test-results/from-git.log'), phat: installed.phat })
  try {
    const context = await browser.newContext({ baseURL: instance.url })
    await walkTheRoad({ context, chainRpcUrl: instance.chainRpcUrl, phat: installed.phat, files: info.outputDir })
    await context.close()
  } finally {
    await instance.stop()
    installed.remove()
  }
})
