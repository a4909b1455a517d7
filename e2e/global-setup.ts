import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { startInstance } from './instance'
import { startReceiver } from './receiver'

const root = path.resolve(import.meta.dirname, '..')

/**
 * Builds this clone and starts the instance that the tests share. PHAT_E2E_URL names a running instance to
 * use instead, and PHAT_E2E_PHAT a `phat` executable that needs no build.
 */
export default async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (process.env.PHAT_E2E_URL !== undefined) return undefined
  // `phat start` would build too, but a build can take longer than `startInstance` waits.
  if (process.env.PHAT_E2E_PHAT === undefined)
    execFileSync(process.execPath, ['scripts/build/build.mjs', '--app-only'], { cwd: root, stdio: 'inherit' })

  const receiver = await startReceiver()
  const instance = await startInstance({ log: path.join(root, 'test-results/instance.log'), env: { PHAT_ALLOW_HOSTS: receiver.host } })
  process.env.PHAT_E2E_URL = instance.url
  process.env.PHAT_E2E_RECEIVER = receiver.host
  process.env.PHAT_E2E_CHAIN = instance.chainRpcUrl
  return async () => {
    await instance.stop()
    receiver.close()
  }
}
