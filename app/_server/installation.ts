import { Fault } from '@/bricks/kit'
import { type createHttp, type Engine, openEngine, settingsFromEnv } from '@/engine/server'

const kept = globalThis as { phatEngine?: { key: string; engine: Engine } }

let poolSize = 6

/** Limits this process to one connection in each pool. Call it before `installation`, in a process that serves one request at a time. */
export function limitToOneConnection(): void {
  poolSize = 1
}

const keyOf = ({ DATABASE_URL, PHAT_DIR, CHAIN_RPC_URL }: NodeJS.ProcessEnv): string =>
  JSON.stringify([DATABASE_URL, PHAT_DIR, CHAIN_RPC_URL])

/** The installation’s use-cases, opened at first use. @throws {Fault} `engine_down` while it is not set up, `database_down` without one. */
export function installation(): Engine {
  const key = keyOf(process.env)
  if (kept.phatEngine?.key !== key) {
    const settings = readSettings()
    void kept.phatEngine?.engine.close()
    kept.phatEngine = { key, engine: openEngine(settings, { connections: poolSize }) }
  }
  return kept.phatEngine.engine
}

function readSettings() {
  try {
    return settingsFromEnv()
  } catch (cause) {
    const { message, remedy } = Fault.from(cause)
    const code = process.env.DATABASE_URL ? 'engine_down' : 'database_down'
    throw new Fault(code, `The installation is not set up: ${message}`, { remedy, retry: true, cause })
  }
}

/** True on one person’s own machine: a chain of its own, the demo market, throwaway keys. */
export function isLocal(): boolean {
  try {
    return installation().settings.demoMarket
  } catch {
    // What is wrong with the installation is said where it is needed; unknown is not local.
    return false
  }
}

/** The options with which `createHttp` shares the installation’s rate limits for hosts. Until it is set up, each client has its own. */
export function hostLimits(): Engine['hostLimits'] {
  try {
    return installation().hostLimits
  } catch {
    return {}
  }
}

/** Lets a dry run read the installation’s chains; none while it is not set up, which a workflow that reads one then says. */
export function lendChains(http: ReturnType<typeof createHttp>, clock: { nowMs(): number }): ReturnType<typeof createHttp> {
  try {
    return installation().withChainReads(http, clock)
  } catch {
    return http
  }
}

const timeoutMs = 1_000

/** Waits until it is known which chains are set up; for a moment only where the database does not say so. */
export async function knowChains(): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const over = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, timeoutMs)
  })
  try {
    await Promise.race([installation().followChains(), over])
  } catch {
    // What is wrong with the installation is said where it is needed.
  } finally {
    clearTimeout(timer)
  }
}

/** Closes the installation; the next use opens it again. */
export async function closeInstallation(): Promise<void> {
  const open = kept.phatEngine
  delete kept.phatEngine
  await open?.engine.close()
}
