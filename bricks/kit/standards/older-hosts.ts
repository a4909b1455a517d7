import { asWarning } from '../warning'

/** The Node.js versions on which releases up to 0.3.0 gave some inputs other results than on Node.js 24. */
export const OLDER_HOSTS = ['22', '20', '22.12'] as const

/** One of {@link OLDER_HOSTS}. */
export type OlderHost = (typeof OLDER_HOSTS)[number]

let current: OlderHost | undefined

/** Returns the host whose rules a replay asks for. It is undefined in a live run. */
export const olderHost = (): OlderHost | undefined => current

/**
 * Runs `work` under a host’s rules. They apply only until it returns or first awaits, so a concurrent run never sees them.
 *
 * @example
 * const host = olderHost()
 * await loadData()
 * return underHost(host, compute)
 */
export function underHost<Result>(host: OlderHost | undefined, work: () => Result): Result {
  const outer = current
  current = host
  try {
    return work()
  } finally {
    current = outer
  }
}

/** Returns the warning, for `explain`, about an input whose result depended on the host in earlier releases. */
export const hostsDiffer = (subject: string): string =>
  asWarning(`${subject} can give another result on nodes of release 0.3.0 or earlier, depending on their version of Node.js.`)
