import { Fault } from '../../../bricks/kit'
import type { Http, SecretVault } from '../../interfaces'
import { describePendingRestore } from '../../protocol/health/restore'
import type { MonitorStatus } from '../../protocol/health/safeguards'
import { findStoppedWork } from '../../protocol/health/stopped-work'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { hasStuckLoop } from '../async/stuck-loops'
import { findDispatcherProblem } from '../dispatch/problems'
import { assessDeployments, type HealthDeps } from './assess-deployments'
import { pingMonitor } from './ping-monitor'

/** The secret that holds an admin’s monitor URL. Nobody can sign in as the placeholder owner `0x`, so no user can list it. */
export const MONITOR_SECRET = { owner: '0x', name: 'monitor' } as const

const INTERVAL_MS = 60_000
/** Healthchecks.io ignores more than five pings a minute. */
const RETRY_MS = 20_000

/** The dependencies of the pings to an outside monitor. */
export interface MonitorDeps extends HealthDeps {
  secrets: SecretVault
  /** `PHAT_MONITOR_URL`. */
  fixedUrl: string | undefined
  openHttp(): Http & { close(): Promise<void> }
}

async function findReasonToWithhold(deps: HealthDeps): Promise<string | null> {
  const { store } = deps
  // A restored copy has the original’s URL, and its pings would hide the original’s death.
  if (describePendingRestore(await store.lastRestore())) return 'The restore is not confirmed.'
  if (hasStuckLoop(deps.clock)) return 'A loop of the engine is stuck. The engine’s log names it.'
  if ((await store.engines()) === 0) return 'No engine is running.'
  const found = (await store.checkHealth()) ?? findDispatcherProblem(await store.dispatchers())
  return found?.problem ?? findStoppedWork([...(await assessDeployments(deps, { isEngineUp: true })).values()], deps.clock.nowMs())
}

/** Pings `url` unless the installation is unhealthy. `error` is null if the monitor has accepted a ping. */
export async function pingIfHealthy(deps: MonitorDeps, url: string): Promise<{ isWithheld: boolean; error: string | null }> {
  const reason = await findReasonToWithhold(deps)
  if (reason) return { isWithheld: true, error: `No ping was sent. ${reason}` }
  const http = deps.openHttp()
  return { isWithheld: false, error: await pingMonitor(http, url).finally(() => http.close()) }
}

async function readUrl({ store, secrets, fixedUrl }: MonitorDeps): Promise<string | undefined> {
  if (fixedUrl) return fixedUrl
  const [sealed] = await store.secrets(MONITOR_SECRET.owner, [MONITOR_SECRET.name])
  return sealed && secrets.open(sealed)
}

/** Pings the outside monitor at once and then every minute, as a dead man’s switch. Several engines share one schedule through the database. */
export function startMonitorLoop(deps: MonitorDeps & { log(message: string): void }): PollLoop {
  const { store, clock } = deps
  const onError = (message: string) => deps.log(`Outside monitor: ${message}`)
  const delayAfter = (error: string | null) => (error ? RETRY_MS : INTERVAL_MS)
  let isFirst = true

  async function check(url: string): Promise<number> {
    const { monitor: last } = await store.safeguards()
    const checkedMs = clock.nowMs()
    const waitMs = last && !isFirst && last.checkedMs <= checkedMs ? last.checkedMs + delayAfter(last.error) - checkedMs : 0
    if (waitMs > 0) return waitMs
    isFirst = false
    const { error } = await pingIfHealthy(deps, url).catch((cause: unknown) => ({
      error: `No ping was sent. ${Fault.from(cause).message}`,
    }))
    if (error && error !== last?.error) onError(error)
    const { host } = new URL(url)
    const source: MonitorStatus['source'] = deps.fixedUrl ? 'environment' : 'setting'
    const earlierMs = last?.host === host && last.source === source ? last.pingedMs : null
    // An admin may have changed the URL during the ping.
    if ((await readUrl(deps)) === url)
      await store.saveMonitorStatus({ source, host, checkedMs, error, pingedMs: error ? earlierMs : checkedMs })
    return delayAfter(error)
  }

  return startPollLoop({ clock, onError, retryMs: RETRY_MS }, async () => {
    const { monitor } = await store.safeguards()
    const url = await readUrl(deps)
    if (!url && monitor) await store.saveMonitorStatus(null)
    const lease = url && (await store.tryLead('outside_monitor'))
    return url && lease ? check(url).finally(lease.release) : INTERVAL_MS
  })
}
