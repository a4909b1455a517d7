import { createServer } from 'node:net'
import path from 'node:path'
import { installProduct } from './install'
import { startInstance } from './instance'

/** Installs the product as users do and starts it once for all journeys; with PHAT_E2E_URL they run against one that is up already. */
export default async function setup(): Promise<(() => Promise<void>) | undefined> {
  if (process.env.PHAT_E2E_URL !== undefined) return undefined
  const installed = installProduct()
  const receiver = await freePort()
  const instance = await startInstance({
    log: path.resolve(import.meta.dirname, '../test-results/instance.log'),
    phat: installed.phat,
    env: { PHAT_ALLOW_HOSTS: `127.0.0.1:${receiver}` },
  })
  process.env.PHAT_E2E_URL = instance.url
  // Where a journey may listen for what workflows send.
  process.env.PHAT_E2E_RECEIVER = String(receiver)
  process.env.PHAT_E2E_PHAT = installed.phat
  process.env.PHAT_E2E_HOME = instance.home
  process.env.PHAT_E2E_CHAIN = instance.chainRpcUrl
  return async () => {
    await instance.stop()
    installed.remove()
  }
}

/** A port that nothing listens on. */
export const freePort = (): Promise<number> =>
  new Promise((resolve, reject) => {
    const server = createServer().once('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0))
    })
  })
