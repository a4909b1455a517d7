import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { Fault } from '../../../bricks/kit/fault'

/** Options for starting anvil, the local chain. */
export interface AnvilOptions {
  /** The port to listen on. By default anvil picks a free one. */
  port?: number
  chainId?: number
  /** The rules of the EVM. The default is `prague`. */
  hardfork?: 'paris' | 'shanghai' | 'cancun' | 'prague'
  /** The file that keeps the chain across restarts. Anvil loads it at the start, and saves it periodically and when stopped. */
  stateFile?: string
  /** Seconds between two saves of `stateFile`. The default is 1. */
  saveEveryS?: number
  /** Seconds between blocks. Without it, anvil mines one block per transaction and no others. */
  blockTimeSeconds?: number
  /** With `blockTimeSeconds`, also mines a block immediately for each transaction. */
  mixedMining?: boolean
  /** A block is `finalized` after two epochs. The default is 1, and Ethereum has 32. */
  blocksPerEpoch?: number
  /** The base fee per gas of the first block. */
  baseFeeWei?: bigint
  /** How many unlocked, funded accounts to start with. */
  accounts?: number
  /** The timestamp of the first block, in Unix seconds. The default is the current time. */
  startedAtS?: number
}

/** A running anvil process. */
export interface Anvil {
  url: string
  port: number
  pid: number
  /** Resolves with the exit code once the process has ended, however it ended. */
  exited: Promise<number | null>
  /** Saves the state and ends the process. */
  stop(): Promise<void>
}

const START_TIMEOUT_MS = 20_000
const STOP_TIMEOUT_MS = 5_000

/**
 * Starts anvil on 127.0.0.1. The native binary is spawned without its npm wrapper, so `pid` and signals reach anvil itself.
 * @throws {Fault} `anvil_missing`, `port_in_use` or `anvil_failed`.
 */
export async function startAnvil(options: AnvilOptions = {}): Promise<Anvil> {
  // Anvil writes the states of older blocks to disk, and never deletes them. They can take gigabytes, and the system’s temporary folder
  // may be in memory, so they stay below anvil’s default folder.
  const cacheFolder = join(homedir(), '.foundry/anvil/tmp', `phat-${randomUUID()}`)
  const child = spawn(findAnvil(), [...toArguments(options), '--cache-path', cacheFolder], { stdio: ['ignore', 'pipe', 'pipe'] })
  const exited = new Promise<number | null>((resolve) => child.once('close', resolve))
  // A folder that cannot be deleted only takes space, which is no reason to fail.
  const cacheRemoved = exited.then(() => rm(cacheFolder, { recursive: true, force: true })).catch(() => {})
  const port = await awaitPort(child, options.port)
  if (child.pid === undefined) throw startFailedFault('it has no process id')
  const url = `http://127.0.0.1:${port}`
  if (options.startedAtS === undefined) await syncAnvilClock(url)
  return { url, port, pid: child.pid, exited, stop: () => stop(child, exited).then(() => cacheRemoved) }
}

const nowS = () => Math.floor(Date.now() / 1_000)

/** Sets anvil’s clock to that of this process. Anvil counts whole seconds, so the request must arrive within the second that it names. */
export async function syncAnvilClock(url: string): Promise<void> {
  for (let sentS = 0; sentS !== nowS(); ) {
    sentS = nowS()
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'evm_setTime', params: [sentS] })
    const signal = AbortSignal.timeout(30_000)
    await (await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body, signal })).text()
  }
}

/** Path of the anvil binary that npm installed for this system. */
export function findAnvil(): string {
  const system = process.platform === 'win32' ? 'win32' : process.platform
  const arch = process.arch === 'x64' ? 'amd64' : process.arch
  const name = `@foundry-rs/anvil-${system}-${arch}`
  const manifest = resolveOrNull(`${name}/package.json`)
  const binary = manifest && join(dirname(manifest), 'bin', process.platform === 'win32' ? 'anvil.exe' : 'anvil')
  if (binary && existsSync(binary)) return binary
  throw new Fault('anvil_missing', `The package ${name}, which holds the local chain, is not installed.`, {
    remedy: 'Install again without leaving optional packages out, or set the RPC URL of a chain of your own.',
  })
}

function toArguments(options: AnvilOptions): string[] {
  const { port = 0, chainId = 31337, stateFile, blockTimeSeconds, mixedMining, baseFeeWei, accounts = 10, startedAtS } = options
  return [
    ...['--host', '127.0.0.1', '--port', `${port}`, '--chain-id', `${chainId}`, '--accounts', `${accounts}`],
    // Without --no-cors, any web page in the user’s browser could send requests to the chain.
    ...['--hardfork', options.hardfork ?? 'prague', '--slots-in-an-epoch', `${options.blocksPerEpoch ?? 1}`, '--no-cors'],
    ...(stateFile ? ['--state', stateFile, '--state-interval', `${options.saveEveryS ?? 1}`] : []),
    ...(blockTimeSeconds ? ['--block-time', `${blockTimeSeconds}`] : []),
    ...(blockTimeSeconds && mixedMining ? ['--mixed-mining'] : []),
    ...['--timestamp', `${startedAtS ?? nowS()}`],
    ...(baseFeeWei === undefined ? [] : ['--block-base-fee-per-gas', `${baseFeeWei}`]),
  ]
}

/** Resolves with the port once anvil logs that it is listening. Its output is still read afterwards, so that the pipe never fills up. */
function awaitPort(child: ChildProcess, requestedPort: number | undefined): Promise<number> {
  const { stdout, stderr } = child
  if (!stdout || !stderr) throw startFailedFault('its output cannot be read')
  return new Promise((resolve, reject) => {
    let errors = ''
    stderr.on('data', (chunk: Buffer) => {
      errors = (errors + chunk.toString()).slice(-2_000)
    })
    const timer = setTimeout(() => {
      child.kill('SIGKILL')
      reject(startFailedFault(`it did not listen within ${START_TIMEOUT_MS / 1000} s`))
    }, START_TIMEOUT_MS)
    createInterface({ input: stdout }).on('line', (line) => {
      const port = /^Listening on 127\.0\.0\.1:(\d+)/.exec(line)?.[1]
      if (port === undefined) return
      clearTimeout(timer)
      resolve(Number(port))
    })
    child.once('error', (cause) => {
      clearTimeout(timer)
      reject(startFailedFault('its binary cannot be run', cause))
    })
    child.once('close', (code) => {
      clearTimeout(timer)
      reject(
        /address (already )?in use/i.test(errors)
          ? portInUse(requestedPort)
          : startFailedFault(`it ended with code ${code}: ${errors.trim()}`),
      )
    })
  })
}

async function stop(child: ChildProcess, exited: Promise<number | null>): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  child.kill('SIGTERM')
  const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS)
  await exited
  clearTimeout(timer)
}

function resolveOrNull(path: string): string | null {
  try {
    return createRequire(import.meta.url).resolve(path)
  } catch {
    return null
  }
}

function portInUse(port: number | undefined): Fault {
  return new Fault('port_in_use', `Port ${port} on 127.0.0.1, meant for the local chain, is already in use.`, {
    remedy: 'Stop the program that uses it, or choose another port.',
  })
}

function startFailedFault(reason: string, cause?: unknown): Fault {
  return new Fault('anvil_failed', `The local chain did not start: ${reason}.`, {
    remedy: 'Check that anvil’s state file is readable and complete; move it away to start a new chain.',
    cause,
  })
}
