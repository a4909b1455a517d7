import type { IncomingMessage } from 'node:http'
import type { EngineMetrics } from './engine-metrics'
import { openProbeServer, type ProbeReply, type ProbeServer } from './probe-server'
import type { Readiness } from './readiness'
import { singleFlight } from './single-flight'

/** The engine that the port reports on. */
export interface MonitoredEngine {
  state(): 'starting' | 'running' | 'draining'
  /** Whether a loop hangs, which only a restart ends. */
  isStuck(): boolean
  readiness(): Promise<Readiness>
  health(): Promise<object>
  metrics: Pick<EngineMetrics, 'contentType' | 'read'>
}

function formatReadiness({ isReady, dispatcher }: Readiness): ProbeReply {
  const details = dispatcher ? `${dispatcher.problem} ${dispatcher.remedy}\n` : ''
  return [isReady ? 200 : 503, `${isReady ? 'ready' : 'not ready'}\n${details}`, 'text/plain; charset=utf-8']
}

/** Serves an engine’s probes and metrics. @throws {Fault} `settings_invalid` if it cannot listen. */
export function openEnginePort(engine: MonitoredEngine, host: string, port: string): Promise<ProbeServer> {
  const metrics = singleFlight(engine.metrics.read)

  async function respond({ url = '', socket }: IncomingMessage): Promise<ProbeReply> {
    const [path] = url.split('?')
    const isProbe = path === '/healthz' || path === '/readyz'
    if (isProbe && engine.isStuck()) return [503, 'A loop is stuck. The engine’s log names it.\n']
    switch (path) {
      case '/healthz':
        return [200, 'ok\n']
      case '/readyz':
        return formatReadiness(engine.state() === 'running' ? await engine.readiness() : { isReady: false })
      case '/metrics':
        return [200, await metrics(), engine.metrics.contentType]
      case '/health':
        // The reply names chains and their nodes, and this port requires no token.
        if (socket.remoteAddress !== socket.localAddress) return [403, 'Only this machine may ask for /health. Ask /readyz.\n']
        if (engine.state() === 'starting') return [503, '{"ok":false,"starting":true}', 'application/json']
        return [
          200,
          JSON.stringify({ ...(await engine.health()), ok: !engine.isStuck(), draining: engine.state() === 'draining' }),
          'application/json',
        ]
      default:
        return [404, 'An engine answers /healthz, /readyz, /metrics and /health.\n']
    }
  }

  const remedy = 'Set ENGINE_PORT to a free port and ENGINE_HOST to an address of this machine, or leave them unset.'
  return openProbeServer(respond, { host, port, subject: 'The engine', remedy })
}
