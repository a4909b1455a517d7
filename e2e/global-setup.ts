import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { OAUTH_CLIENT, startOauthServer } from '../engine/adapters/http/oauth-server.fixture'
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
  const oauthApi = await startOauthServer((token) => {
    // The API echoes its token, and tells the receiver, so that a journey can search for it.
    void fetch(`http://${receiver.host}/oauth-tokens`, { method: 'POST', body: token })
    return { data: { amount: '2650.55', updated_at: new Date().toISOString() }, debug: { token } }
  })
  const instance = await startInstance({
    log: path.join(root, 'test-results/instance.log'),
    env: { PHAT_ALLOW_HOSTS: `${receiver.host},${new URL(oauthApi.origin).host}` },
  })
  process.env.PHAT_E2E_URL = instance.url
  process.env.PHAT_E2E_RECEIVER = receiver.host
  process.env.PHAT_E2E_OAUTH = JSON.stringify({ url: `${oauthApi.origin}/gold`, tokenUrl: oauthApi.tokenUrl, ...OAUTH_CLIENT })
  process.env.PHAT_E2E_CHAIN = instance.chainRpcUrl
  return async () => {
    await instance.stop()
    await oauthApi.close()
    receiver.close()
  }
}
