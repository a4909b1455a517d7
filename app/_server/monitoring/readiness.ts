import { shareAnswer } from '@/engine/telemetry'
import { installation } from '../installation'

const isReady = shareAnswer(async () => installation().databaseAnswers())

/** Readiness: it is set up and its database answers. Engines and chains do not count: without them the pages are needed most. */
export async function serveReadiness(): Promise<Response> {
  // Why it is not set up is for those who may ask for its health.
  const ready = await isReady().catch(() => false)
  return new Response(ready ? 'ready\n' : 'not ready\n', { status: ready ? 200 : 503, headers: { 'cache-control': 'no-store' } })
}
