import { ENGINE_HEARTBEAT_MS, MIN_ENGINE_OUTAGE_MS } from '../../protocol/health/engine-outage'
import { describeFailover } from '../../protocol/health/failover'
import type { DeploymentHealth } from '../../protocol/health/health-of'
import { isDegraded } from '../../protocol/health/shown-health'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { assessDeployments, type HealthDeps } from './assess-deployments'

const INTERVAL_MS = 60_000
/** The first sample waits for a restarted engine to start the runs that became due meanwhile. */
const INITIAL_DELAY_MS = 20_000
/** A longer time between two samples means that no engine was running, and counts as downtime. */
export const MAX_SAMPLE_GAP_MS = 150_000

/** A degraded deployment still works, so its time counts as uptime too. */
export const uptimeSampleOf = (health: DeploymentHealth) => ({ isUp: health.state === 'healthy', isDegraded: isDegraded(health) })

/** Adds the time since the previous sample to the uptime or the downtime of every running deployment. */
async function sampleUptime(deps: HealthDeps): Promise<void> {
  const samples = [...(await assessDeployments(deps))].map(([id, health]) => ({ id, ...uptimeSampleOf(health) }))
  if (samples.length > 0) await deps.store.recordUptime(samples, deps.clock.nowMs(), MAX_SAMPLE_GAP_MS)
}

/** Returns a function that stores this engine’s heartbeat. The monotonic clock tells an outage from a step of the system clock. */
export function createHeartbeat({ store, clock, log }: Pick<RuntimeDeps, 'store' | 'clock' | 'log'>): () => Promise<void> {
  let lastMs = Number.NEGATIVE_INFINITY
  return async () => {
    const beganMs = clock.monotonicMs()
    await store.recordHeartbeat(
      () => clock.monotonicMs() - lastMs <= MIN_ENGINE_OUTAGE_MS,
      (failover) => log(`${describeFailover(failover)} Review it on the Admin page, or run “phat failovers”.`),
    )
    lastMs = Math.max(lastMs, beganMs)
  }
}

/**
 * Stores the engine’s heartbeat, and samples uptime once a minute, until stopped. Several engines may do so, because each sample only covers
 * the time since the last. The heartbeat has a loop of its own, so that a slow sample does not look like an outage.
 */
export function startUptimeSampler(deps: HealthDeps & Pick<RuntimeDeps, 'store' | 'clock' | 'log'>): Pick<PollLoop, 'stop'> {
  const { clock, log } = deps
  const beat = createHeartbeat(deps)
  const heartbeat = startPollLoop({ clock, onError: (message) => log(`Storing the engine’s heartbeat: ${message}`) }, () =>
    beat().then(() => ENGINE_HEARTBEAT_MS),
  )
  const onError = (message: string) => log(`Sampling uptime: ${message}`)
  const sampler = startPollLoop({ clock, onError, initialDelayMs: INITIAL_DELAY_MS, retryMs: INITIAL_DELAY_MS }, async () => {
    // An outage that has just ended is recorded first, or this sample could count it as uptime.
    await beat()
    await sampleUptime(deps)
    return INTERVAL_MS
  })
  return { stop: async () => void (await Promise.all([heartbeat.stop(), sampler.stop()])) }
}
