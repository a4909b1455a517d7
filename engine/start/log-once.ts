const forgetMs = 60_000
const most = 1_000

/**
 * Says each message at most once a minute, and then how often it had come: a database that is away for an hour would fill the log, and the disk,
 * with one sentence.
 */
export function logOnce<About>(say: (message: string, about?: About) => void, nowMs: () => number = Date.now): typeof say {
  const said = new Map<string, { atMs: number; more: number }>()
  return (message, about) => {
    const last = said.get(message)
    if (last && nowMs() - last.atMs < forgetMs) {
      last.more++
      return
    }
    said.delete(message)
    said.set(message, { atMs: nowMs(), more: 0 })
    const [oldest] = said.keys()
    if (said.size > most && oldest !== undefined) said.delete(oldest)
    say(last?.more ? `${message} (and ${last.more} times since this was last said)` : message, about)
  }
}
