import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { missingVariables } from '../../host/supervisor/required-variables'
import { startMoodyNode } from '../../runtime/chaos/moody-node.fixture'
import { type Installation, openInstallation } from '../../runtime/testing/installation.fixture'
import { STOP_TIMEOUT_MS } from '../terminal/await-shutdown'

/** Starts `phat engine`, which is killed when the test ends. */
function startEngineProcess({ settings }: Pick<Installation, 'settings'>, urls: { DATABASE_URL: string; CHAIN_RPC_URL: string }) {
  const { anchor, feedFactory } = settings.chains[0] ?? {}
  writeFileSync(path.join(settings.phatDir, 'contracts.json'), JSON.stringify({ chainId: 31_337, anchor, feedFactory, local: true }))
  const env = { ...process.env, ...urls, PHAT_DIR: settings.phatDir, PHAT_THREADS: '1' }
  const child = spawn(process.execPath, [path.resolve(import.meta.dirname, '../../../phat.mjs'), 'engine'], { env })
  const ended = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await ended
  })
  const said: string[] = []
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => said.push(String(chunk)))
  return { child, ended, said }
}

test('an engine whose first chain does not answer says so, and starts once it does', { timeout: 180_000 }, async () => {
  const { settings, anvil, close } = await openInstallation()
  const node = await startMoodyNode(anvil.url)
  onTestFinished(async () => void (await Promise.all([node.close(), close()])))
  node.mood = 'a web page'
  const { said } = startEngineProcess({ settings }, { DATABASE_URL: settings.databaseUrl, CHAIN_RPC_URL: node.url })
  await expect.poll(() => said.join(''), { timeout: 60_000 }).toContain('The engine starts as soon as it responds.')
  node.mood = 'well'
  await expect.poll(() => said.join(''), { timeout: 60_000 }).toContain('The engine runs')
  expect(missingVariables(settings.phatDir, {})).toContain('DATABASE_URL')
})

test('SIGTERM ends an engine whose database has gone silent', { timeout: 180_000 }, async () => {
  const { settings, anvil, close } = await openInstallation()
  const url = new URL(settings.databaseUrl)
  const database = { host: url.hostname, port: Number(url.port) }
  const sockets: Socket[] = []
  let isSilent = false
  const relay = createServer({ allowHalfOpen: true }, (client) => {
    const ends = isSilent ? [client] : [client, client.pipe(connect(database))]
    ends[1]?.pipe(client)
    sockets.push(...ends.map((socket) => socket.on('error', () => {})))
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy()
    relay.close()
    await close()
  })
  url.host = `127.0.0.1:${(relay.address() as AddressInfo).port}`
  const { child, ended, said } = startEngineProcess({ settings }, { DATABASE_URL: url.href, CHAIN_RPC_URL: anvil.url })
  await expect.poll(() => said.join(''), { timeout: 120_000 }).toContain('The engine runs')
  isSilent = true
  for (const socket of sockets) socket.unpipe()
  const beganMs = performance.now()
  child.kill('SIGTERM')
  expect(await ended).toEqual([0, null])
  expect(performance.now() - beganMs).toBeLessThan(2 * STOP_TIMEOUT_MS)
})
