import { log } from '@/engine/host/telemetry'
import { database } from './database'
import { tryFlushArrivals } from './webhooks/message-log'

/** The supervisor kills the web process five seconds after it has asked it to stop. */
const FLUSH_TIMEOUT_MS = 3_000

/**
 * Registers what the process writes before it exits: the log of webhook messages, which also feeds the admin’s totals, and the spans of
 * requests. Everything else is stored before its request is answered. The patched HTTP server calls this function when Next.js closes it.
 */
export function registerShutdownFlush(flushSpans: () => Promise<void>): void {
  globalThis.phatFlushBuffers = () => Promise.allSettled([flushMessageLog(), flushSpans()])
}

async function flushMessageLog(): Promise<void> {
  const unwritten = await tryFlushArrivals(database(), FLUSH_TIMEOUT_MS)
  for (const deployment of unwritten)
    log(
      'warn',
      'The log of webhook messages could not be written before the shutdown, so its latest entries may be missing. No run is lost.',
      {
        deployment,
      },
    )
}
