import type { DecidedWrite } from '../attest/write-result'
import type { RunEvent } from './events'

/** Returns the result of each of a run’s writes that has one. If two engines have stored one at the same moment, the first counts. */
export function foldWriteResults(events: readonly RunEvent[]): DecidedWrite[] {
  const all = events.flatMap((event) => (event.type === 'write.decided' ? { ...event.data, atMs: event.at } : []))
  return all.filter(({ node }, at) => all.findIndex((one) => one.node === node) === at)
}
