import { type ConfigIssue, Fault } from '..'

/** Runs `work`, and converts any error that it throws to a config issue at the setting `path`. */
export function issuesThrownBy(path: string, work: () => unknown): ConfigIssue[] {
  try {
    work()
    return []
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, path, message }]
  }
}

/** Extracts the function or event name from a signature, even an incomplete one. */
export const signatureName = (text: string) => /^\s*(?:function\s+|event\s+)?([\w$]+)/.exec(text)?.[1] ?? '…'

/** Abbreviates an address to its first and last characters. */
export const shortenAbiAddress = (address: string) => (address === '' ? '…' : `${address.slice(0, 6)}…${address.slice(-4)}`)
