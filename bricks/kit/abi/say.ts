import { type ConfigIssue, Fault } from '..'

/** What some work with a setting throws, as a mistake in that setting. */
export function attempt(path: string, work: () => unknown): ConfigIssue[] {
  try {
    work()
    return []
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, path, message }]
  }
}

/** The name in a signature, also in one that is half written. */
export const nameIn = (text: string) => /^\s*(?:function\s+|event\s+)?([\w$]+)/.exec(text)?.[1] ?? '…'

/** An address by its ends. */
export const short = (address: string) => (address === '' ? '…' : `${address.slice(0, 6)}…${address.slice(-4)}`)
