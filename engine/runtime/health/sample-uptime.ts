import { ENGINE_HEARTBEAT_MS } from '../../protocol/health/engine-outage'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import type { RuntimeDeps } from '../deps'
import { assessDeployments, type HealthDeps } from './assess-deployments'

const INTERVAL_MS = 60_000
/** The first sample waits for a restarted engine to start the runs that became due meanwhile. */
const INITIAL_DELAY_MS = 20_000
/** A longer time between two samples means that no engine was running, and counts as downtime. */
export const MAX_SAMPLE_GAP_MS = 150_000

/** Adds the time since the previous sample to the uptime or the downtime of every running deployment. */
export async function sampleUptime(deps: HealthDeps): Promise<void> {
  // An outage that has just ended is recorded first, or this sample could count it as uptime.
  await deps.store.recordHeartbeat(deps.clock.nowMs())
  const samples = [...(await assessDeployments(deps))].map(([id, { state }]) => ({ id, isUp: state === 'healthy' }))
  if (samples.length > 0) await deps.store.recordUptime(samples, deps.clock.nowMs(), MAX_SAMPLE_GAP_MS)
}

/** Samples uptime once a minute until stopped. Several engines may do so, because each sample only covers the time since the last. */
export function startUptimeSampler(deps: HealthDeps & Pick<RuntimeDeps, 'log'>): PollLoop {
  const onError = (message: string) => deps.log(`Sampling uptime: ${message}`)
  return startPollLoop({ clock: deps.clock, onError, initialDelayMs: INITIAL_DELAY_MS, retryMs: INITIAL_DELAY_MS }, () =>
    sampleUptime(deps).then(() => INTERVAL_MS),
  )
}

/** Stores the engine’s heartbeat until stopped. It has a loop of its own, so that a slow uptime sample does not look like an outage. */
export function startHeartbeat({ store, clock, log }: Pick<RuntimeDeps, 'store' | 'clock' | 'log'>): PollLoop {
  const onError = (message: string) => log(`Storing the engine’s heartbeat: ${message}`)
  return startPollLoop({ clock, onError }, () => store.recordHeartbeat(clock.nowMs()).then(() => ENGINE_HEARTBEAT_MS))
}
