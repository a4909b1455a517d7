import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { startChild, untilReady } from '../child.mjs'
import { freePort, whyNotFree } from '../ports.mjs'

const LONG_MS = 120_000

/** The native anvil of this machine: its npm wrapper would cost another process. */
export function findAnvil() {
  const os = process.platform
  const name = `@foundry-rs/anvil-${os}-${process.arch === 'x64' ? 'amd64' : process.arch}`
  const bases = createRequire(import.meta.url).resolve.paths(name) ?? []
  const files = bases.map((base) => path.join(base, name, 'bin', os === 'win32' ? 'anvil.exe' : 'anvil'))
  const found = files.find((file) => existsSync(file))
  if (found !== undefined) return found
  throw new Error(
    `The local chain for this machine (${name}) is not installed. Install again without --omit=optional, or set CHAIN_RPC_URL to a chain of your own.`,
  )
}

/** Asks a chain something. @param {string} url @param {string} method @param {unknown[]} [params] @returns {Promise<any>} */
export async function ask(url, method, params = [], withinMs = 30_000) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const headers = { 'content-type': 'application/json' }
  const reply = await fetch(url, { method: 'POST', headers, body, signal: AbortSignal.timeout(withinMs) })
  const { result, error } = await reply.json()
  if (error) throw new Error(`${method}: ${error.message}`)
  return result
}

/** Whether a chain answers there. @param {string} url */
export const chainAnswers = async (url) => typeof (await ask(url, 'eth_chainId', [], 5_000)) === 'string'

/**
 * An address of this machine alone that nobody can guess: anvil serves whoever reaches it, a web page too, and only `front.mjs` is to. Where
 * the system has one such address, the port alone is unknown.
 */
async function hiddenHost() {
  const host = `127.${randomInt(1, 255)}.${randomInt(0, 255)}.${randomInt(1, 255)}`
  return process.platform === 'linux' && (await whyNotFree(0, host)) === undefined ? host : '127.0.0.1'
}

/**
 * Starts one anvil that mines only when told to.
 * @param {{ from?: import('./snapshot.mjs').Saved, states: number, log: string, cwd: string, note: (pid: number | undefined) => void,
 *   say?: (line: string) => void }} options `states` is of how many blocks it knows balances and storage as they were
 */
export async function startNode({ from, states, log, cwd, note, say }) {
  const host = await hiddenHost()
  const port = await freePort(host)
  const url = `http://${host}:${port}`
  const args = ['--host', host, '--port', String(port), '--no-cors', '--no-request-size-limit', '--quiet', '--no-mining']
  args.push('--hardfork', 'prague', '--slots-in-an-epoch', '1', '--prune-history', String(states))
  // It refuses to mine a block older than its start.
  if (from !== undefined) args.push('--timestamp', String(from.about.lastS))
  const child = startChild({ name: 'chain', file: findAnvil(), args, env: process.env, cwd, log, say })
  note(child.pid)
  await untilReady(child, () => chainAnswers(url))
  if (from !== undefined) await ask(url, 'anvil_loadState', [`0x${from.packed.toString('hex')}`], LONG_MS)
  return {
    ...child,
    url,
    states,
    /** @param {string} method @param {unknown[]} [params] */
    ask: (method, params) => ask(url, method, params),
    /** All that it holds, as text. */
    async dump() {
      const packed = await ask(url, 'anvil_dumpState', [], LONG_MS)
      return gunzipSync(Buffer.from(packed.slice(2), 'hex')).toString()
    },
  }
}

/** @typedef {Awaited<ReturnType<typeof startNode>>} Node */
