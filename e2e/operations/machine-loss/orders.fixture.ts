import { setTimeout as sleep } from 'node:timers/promises'
import { signedMessage } from '@/engine/runtime/testing/webhook.fixture'

const ORDER_INTERVAL_MS = 4_000
const REQUEST_TIMEOUT_MS = 10_000
const RETRY_MS = 2_000

/** Sends a new order every few seconds, as a webhook sender does: it repeats each until it is accepted, and never after that. */
export function startSender(hookUrl: string) {
  const accepted: number[] = []
  const closing = new AbortController()

  async function isAccepted(id: number): Promise<boolean> {
    try {
      const message = signedMessage(`{"id":"${id}"}`)
      const response = await fetch(hookUrl, { ...message, method: 'POST', signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
      await response.text()
      return response.ok
    } catch {
      // Without a response, the sender cannot know whether the order was stored.
      return false
    }
  }

  async function send(id: number): Promise<void> {
    while (!closing.signal.aborted) {
      if (await isAccepted(id)) return void accepted.push(id)
      await sleep(RETRY_MS)
    }
  }

  let count = 0
  const sendNext = () => send(++count)
  const timer = setInterval(sendNext, ORDER_INTERVAL_MS)

  return {
    accepted,
    /** Sends several orders at once. Resolves when the first is accepted, so that the others are still under way. */
    sendBurst: (length: number) => Promise.race(Array.from({ length }, sendNext)),
    /** Takes no new orders, and returns the ids of all that it has taken. */
    finish(): number[] {
      clearInterval(timer)
      return Array.from({ length: count }, (_, index) => index + 1)
    },
    close() {
      clearInterval(timer)
      closing.abort()
    },
  }
}
