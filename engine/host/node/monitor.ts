import { Counter, Gauge, Registry } from 'prom-client'
import { Fault } from '../../../bricks/kit'
import type { WallClock } from '../../interfaces'
import { hasStuckLoop } from '../../runtime/async/stuck-loops'
import { openProbeServer, type ProbeReply, type ProbeServer } from '../telemetry/probe-server'
import type { NodeFolder } from './folder'
import type { MonitorAddress } from './settings'
import { type NodeStatus, readStatus } from './status'

/**
 * Serves a node’s probes and metrics. The port requires no token, so replies name no owner, deployment, URL or file.
 * @throws {Fault} `settings_invalid` if it cannot listen.
 */
export function openMonitor(folder: NodeFolder, address: MonitorAddress, clock: WallClock): Promise<ProbeServer> {
  async function respond(path: string | undefined): Promise<ProbeReply> {
    const isProbe = path === '/healthz' || path === '/readyz'
    if (isProbe && hasStuckLoop(clock)) return [503, 'A loop is stuck. The node’s log says so.\n']
    if (path === '/healthz') return [200, 'ok\n']
    if (path !== '/readyz' && path !== '/metrics') return [404, 'A node answers /healthz, /readyz and /metrics.\n']
    const status = readStatus(folder, clock.nowMs())
    if (path === '/metrics') return [200, await metricsOf(status).metrics(), Registry.PROMETHEUS_CONTENT_TYPE]
    return status.notReady.length === 0 ? [200, 'ready\n'] : notReady(status.notReady)
  }
  return openProbeServer(({ url = '' }) => respond(url.split('?')[0]).catch((error) => notReady([Fault.from(error).code])), {
    ...address,
    subject: 'The node',
    remedy: 'Give --monitor a free port and an address of this machine, or use --monitor off.',
  })
}

const notReady = (reasons: readonly string[]): ProbeReply => [503, `not ready: ${reasons.join(', ')}\n`]

function metricsOf({ notReady, connection, chains, policy, requestsToday, journalSinceMs, tasks }: NodeStatus): Registry {
  const registry = new Registry()
  const registers = [registry]
  function gauge(name: string, help: string, value: number | undefined) {
    if (value !== undefined) new Gauge({ name: `phat_node_${name}`, help, registers }).set(value)
  }
  const seconds = (ms: number | undefined) => ms && ms / 1_000
  const counts = Object.values(requestsToday)
  const total = counts.reduce((sum, count) => sum + count, 0)
  gauge('ready', 'Whether the node can serve runs.', Number(notReady.length === 0))
  gauge('connected', 'Whether the installation responds.', Number(connection.isConnected))
  gauge('clock_offset_seconds', 'The node’s clock minus the installation’s.', seconds(connection.clockOffsetMs))
  gauge('journal_start_timestamp_seconds', 'When a lost or rolled back journal began again, or 0.', seconds(journalSinceMs))
  gauge('requests_today', 'Requests on this UTC day, for all owners.', total)
  gauge('requests_limit', 'The policy’s totalRequestsPerDay.', policy?.totalRequestsPerDay)
  gauge('owner_requests_today', 'Requests on this UTC day, for the owner with the most.', Math.max(0, ...counts))
  gauge('owner_requests_limit', 'The policy’s requestsPerDay.', policy?.requestsPerDay)
  const chainUp = new Gauge({ name: 'phat_node_chain_up', help: 'Whether a chain can be read.', labelNames: ['chain'], registers })
  for (const { id, fault, finality } of chains) if (fault || finality) chainUp.set({ chain: id }, Number(!fault))
  const counter = new Counter({ name: 'phat_node_tasks_total', help: 'Tasks since the node started.', labelNames: ['outcome'], registers })
  for (const [outcome, count] of Object.entries(tasks)) counter.inc({ outcome }, count)
  return registry
}
