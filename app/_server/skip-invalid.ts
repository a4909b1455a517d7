import { log } from '@/engine/telemetry'

const logged = new Set<string>()

/** Reads one entry of a list. If that throws, the entry is left out so that the rest still loads, and the reason is logged once. */
export function skipInvalid<Entry>(what: string, read: () => Entry): Entry | undefined {
  try {
    return read()
  } catch (error) {
    const message = `${what} is invalid and was left out: ${error instanceof Error ? error.message : String(error)}`
    if (!logged.has(message)) log('warn', message)
    logged.add(message)
    return undefined
  }
}
