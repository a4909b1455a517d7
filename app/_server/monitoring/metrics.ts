import { setTimeout as sleep } from 'node:timers/promises'
import { Registry } from 'prom-client'
import { log, singleFlight } from '@/engine/host/telemetry'
import { installation, waitForChains } from '../installation'
import { checkDiskSpace } from './disk-space'
import { writeMetrics } from './write-metrics'

/** Prometheus gives a scrape ten seconds. */
const timeoutMs = 5_000

/** Queries a component. Returns undefined if it fails or hangs, so that the others are still reported. */
function queryOrUndefined<Answer>(what: string, ask: () => Promise<Answer>): Promise<Answer | undefined> {
  const answer = Promise.resolve()
    .then(ask)
    .catch((error: Error) => void log('info', `Metrics lack ${what}: ${error.message}`))
  return Promise.race([answer, sleep(timeoutMs, undefined, { ref: false })])
}

const read = singleFlight(async () => {
  await waitForChains()
  const nowMs = Date.now()
  const [health, assessed, tallies, relayers, diskSpace] = await Promise.all([
    queryOrUndefined('the components', () => installation().health()),
    queryOrUndefined('the health of deployments', () => installation().deploymentHealth()),
    queryOrUndefined('runs', () => installation().tallies()),
    queryOrUndefined('balances', () => installation().relayers()),
    queryOrUndefined('the disk', () => checkDiskSpace(installation().settings.phatDir)),
  ])
  return writeMetrics({ nowMs, health, assessed, tallies, relayers, diskSpace })
})

/** Serves the Prometheus metrics of the whole installation. */
export const serveMetrics = async (): Promise<Response> =>
  new Response(await read(), { headers: { 'content-type': Registry.PROMETHEUS_CONTENT_TYPE, 'cache-control': 'no-store' } })
