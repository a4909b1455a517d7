import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { createInterface } from 'node:readline'

/** Starts Hardhat’s node on a free port, with chain id 424242. `scripts/test-prerequisites.mjs --heavy` installs it. */
export async function startHardhatNode(): Promise<{ url: string; stop(): Promise<void> }> {
  const program = path.join(import.meta.dirname, 'node_modules/hardhat/internal/cli/bootstrap.js')
  const child = spawn(process.execPath, [program, '--config', 'node.config.cjs', 'node', '--hostname', '127.0.0.1', '--port', '0'], {
    cwd: import.meta.dirname,
    env: { ...process.env, CI: 'true' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const closed = once(child, 'close')
  const url = await new Promise<string>((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      const found = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0]
      if (found) resolve(found)
    })
    closed.then(([code]) => reject(new Error(`Hardhat’s node ended with code ${code}.`)), reject)
  })
  return {
    url,
    async stop() {
      child.kill()
      await closed
    },
  }
}
