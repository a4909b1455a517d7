import { copyLogTo } from './log'

const MAX_PENDING_LINES = 32
const TIMEOUT_MS = 5_000

const pending = new Set<Promise<unknown>>()

/** Posts each further log line to a URL as plain text. Lines that it does not take in time are dropped, so it cannot hold up the process. */
export function forwardLog(url: string): void {
  copyLogTo((line) => {
    if (pending.size >= MAX_PENDING_LINES) return
    const sent: Promise<unknown> = fetch(url, {
      method: 'POST',
      body: `${line}\n`,
      redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
      .then((response) => response.body?.cancel())
      // Logging the failure would forward another line.
      .catch(() => undefined)
      .finally(() => pending.delete(sent))
    pending.add(sent)
  })
}

/** Stops forwarding, and waits for the lines that are being sent. */
export async function stopForwardingLog(): Promise<void> {
  copyLogTo(undefined)
  await Promise.all(pending)
}
