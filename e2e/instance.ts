import { spawn } from 'node:child_process'
import { chmodSync, createWriteStream, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import readline from 'node:readline'

/** A running instance of the whole product. */
export interface Instance {
  url: string
  /** The supervisor's process id. */
  pid: number
  home: string
  chainRpcUrl: string
  stop(): Promise<void>
}

const root = path.resolve(import.meta.dirname, '..')
const START_TIMEOUT_MS = 240_000

/** The `phat` executable under test: the one that PHAT_E2E_PHAT names, or this clone's. */
export const PHAT = process.env.PHAT_E2E_PHAT ?? path.join(root, 'phat.mjs')

function chainOf(home: string): string {
  const ports: Record<string, number> = JSON.parse(readFileSync(path.join(home, 'ports.json'), 'utf8'))
  return `http://127.0.0.1:${ports.chain}`
}

interface StartOptions {
  /** An existing data directory. The default is a temporary one, which `stop` removes. */
  home?: string
  log: string
  env?: Record<string, string>
  /** The executable to start. The default is `PHAT`. */
  phat?: string
}

/**
 * Starts the product on free ports and waits for its address.
 * @throws with the last lines of its output, if it exits or times out first
 */
export async function startInstance({ home, log, env = {}, phat = PHAT }: StartOptions): Promise<Instance> {
  const own = home === undefined ? mkdtempSync(path.join(os.tmpdir(), 'phat-e2e-')) : undefined
  const folder = home ?? own ?? ''
  // Under root, Postgres runs as another user, who must be able to traverse this directory. Secret files have their own modes.
  if (own !== undefined) chmodSync(own, 0o711)
  mkdirSync(path.dirname(log), { recursive: true })
  const sink = createWriteStream(log, { flags: 'a' })
  const { DATABASE_URL: _, CHAIN_RPC_URL: __, ENGINE: ___, HOST: ____, ...inherited } = process.env
  const child = spawn(process.execPath, [phat, 'start'], {
    cwd: folder,
    // Tests must not request coin prices from real exchanges.
    env: { ...inherited, PHAT_DIR: folder, PORT: '0', BASE_PATH: '', PHAT_COIN_PRICES: 'off', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const output: string[] = []
  const ended = new Promise<void>((resolve) => child.once('close', () => resolve()))
  const url = await new Promise<string>((resolve, reject) => {
    const fail = (why: string) => reject(new Error(`${why} Its log ${log} ends with:\n${output.slice(-15).join('\n')}`))
    const timer = setTimeout(() => {
      child.kill('SIGTERM')
      fail(`The product was not ready after ${START_TIMEOUT_MS / 1000} s.`)
    }, START_TIMEOUT_MS)
    for (const stream of [child.stdout, child.stderr]) {
      readline.createInterface({ input: stream }).on('line', (line) => {
        sink.write(`${line}\n`)
        output.push(line)
        const address = /^Open (\S+)/.exec(line)?.[1]
        if (address === undefined) return
        clearTimeout(timer)
        resolve(address)
      })
    }
    void ended.then(() => {
      clearTimeout(timer)
      fail('The product ended while starting.')
    })
    child.stdout.once('close', () => sink.end())
    child.once('error', reject)
  })
  return {
    url,
    pid: child.pid ?? Number.NaN,
    home: folder,
    chainRpcUrl: env.CHAIN_RPC_URL ?? chainOf(folder),
    async stop() {
      child.kill('SIGTERM')
      await ended
      if (own === undefined) return
      // As root, Postgres is copied out of a package that its user cannot reach.
      const shelter = path.join(own, 'postgres/shelter')
      if (existsSync(shelter)) rmSync(readFileSync(shelter, 'utf8').trim(), { recursive: true, force: true })
      rmSync(own, { recursive: true, force: true })
    },
  }
}
