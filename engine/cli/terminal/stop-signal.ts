import type { EventEmitter } from 'node:events'
import { EXIT } from '../command'

const signals = ['SIGINT', 'SIGTERM'] as const

/** Resolves on the first stop signal. A second signal, more than a second later, exits immediately. */
export function stopSignal(
  on: EventEmitter = process,
  exit: (code: number) => void = process.exit,
  now = () => performance.now(),
): Promise<void> {
  return new Promise((resolve) => {
    let requestedAtMs: number | undefined
    const requestStop = () => {
      if (requestedAtMs === undefined) {
        requestedAtMs = now()
        resolve()
        // One Ctrl-C may arrive twice: from the terminal, and forwarded by npm.
      } else if (now() - requestedAtMs > 1_000) exit(EXIT.stopped)
    }
    for (const signal of signals) on.on(signal, requestStop)
  })
}
