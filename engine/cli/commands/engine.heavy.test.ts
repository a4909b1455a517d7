import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { missingVariables } from '../../host/supervisor/required-variables'
import { startMoodyNode } from '../../runtime/chaos/moody-node.fixture'
import { openInstallation } from '../../runtime/testing/installation.fixture'

test('an engine whose first chain does not answer says so, and starts once it does', { timeout: 180_000 }, async () => {
  const { settings, anvil, close } = await openInstallation()
  const { anchor, feedFactory } = settings.chains[0] ?? {}
  writeFileSync(path.join(settings.phatDir, 'contracts.json'), JSON.stringify({ chainId: 31_337, anchor, feedFactory, local: true }))
  const node = await startMoodyNode(anvil.url)
  node.mood = 'a web page'
  const env = { ...process.env, PHAT_DIR: settings.phatDir, DATABASE_URL: settings.databaseUrl, CHAIN_RPC_URL: node.url, PHAT_THREADS: '1' }
  const child = spawn(process.execPath, [path.resolve(import.meta.dirname, '../../../phat.mjs'), 'engine'], { env })
  const ended = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
    await Promise.all([node.close(), close()])
  })
  const said: string[] = []
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => said.push(String(chunk)))
  await expect.poll(() => said.join(''), { timeout: 60_000 }).toContain('The engine starts as soon as it responds.')
  node.mood = 'well'
  await expect.poll(() => said.join(''), { timeout: 60_000 }).toContain('The engine runs')
  expect(missingVariables(settings.phatDir, {})).toContain('DATABASE_URL')
})
