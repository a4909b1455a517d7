import path from 'node:path'
import { walkTheRoad } from './road.fixture'
import { test } from './test.fixture'

test('from a template to a settled feed, its evidence and a shared copy', async ({ context }, info) => {
  test.setTimeout(300_000)
  const phat = path.resolve(import.meta.dirname, '../../phat.mjs')
  await walkTheRoad({ context, chainRpcUrl: process.env.PHAT_E2E_CHAIN ?? '', phat, files: info.outputDir })
})
