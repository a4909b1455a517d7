import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Fault } from '../../bricks/kit'
import type { EngineMetrics } from './engine-metrics'
import { shareAnswer } from './share-answer'

/** What an engine says of itself. */
export interface Watched {
  state(): 'starting' | 'running' | 'draining'
  databaseAnswers(): Promise<boolean>
  health(): Promise<object>
  metrics: Pick<EngineMetrics, 'contentType' | 'read'>
}

type Reply = [status: number, body: string, type?: string]

/** Answers probes and Prometheus. @throws {Fault} `settings_invalid` where it cannot listen. */
export async function openEnginePort(engine: Watched, host: string, port: string): Promise<{ url: string; close(): void }> {
  const databaseAnswers = shareAnswer(engine.databaseAnswers)
  const metrics = shareAnswer(engine.metrics.read)

  async function answer({ url = '', socket }: IncomingMessage): Promise<Reply> {
    switch (url.split('?')[0]) {
      case '/healthz':
        return [200, 'ok\n']
      case '/readyz':
        return engine.state() === 'running' && (await databaseAnswers()) ? [200, 'ready\n'] : [503, 'not ready\n']
      case '/metrics':
        return [200, await metrics(), engine.metrics.contentType]
      case '/health':
        // It names chains and their nodes, and this port asks for no token.
        if (socket.remoteAddress !== socket.localAddress) return [403, 'Only this machine may ask for /health. Ask /readyz.\n']
        if (engine.state() === 'starting') return [503, '{"ok":false,"starting":true}', 'application/json']
        return [200, JSON.stringify({ ...(await engine.health()), ok: true, draining: engine.state() === 'draining' }), 'application/json']
      default:
        return [404, 'An engine answers /healthz, /readyz, /metrics and /health.\n']
    }
  }

  const server = createServer(async (request, response) => {
    const failed = (error: unknown): Reply => [503, JSON.stringify(Fault.from(error)), 'application/json']
    const [status, body, type = 'text/plain'] = await answer(request).catch(failed)
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store' }).end(body)
  })
  try {
    await once(server.listen(Number(port), host), 'listening')
  } catch (cause) {
    throw new Fault('settings_invalid', `The engine cannot listen on port ${port} of ${host}: ${(cause as NodeJS.ErrnoException).code}.`, {
      remedy: 'Set ENGINE_PORT to a free port and ENGINE_HOST to an address of this machine, or leave them unset.',
      cause,
    })
  }
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${(server.address() as AddressInfo).port}`,
    close: () => server.close().closeAllConnections(),
  }
}
