import type { Database } from '../database'
import type { RunSummaryRow } from './run-amounts'

/** The inverse of `retryKey`. Lists read the key, because a run’s act and input are large and may be pruned. */
const RETRY_KEY = /^retry\/(0x[0-9a-f]{64})\/(\d+)$/

/** Returns, by run id, the earlier run and the slot whose call a run signs again. Most lists have no such run, and cost no query. */
export async function findRetriedCalls(
  db: Database,
  runs: readonly { id: string; triggerKey: string }[],
): Promise<Map<string, RunSummaryRow['retryOf']>> {
  const retries = runs.flatMap(({ id, triggerKey }) => {
    const [, run, slot] = RETRY_KEY.exec(triggerKey) ?? []
    return run === undefined ? [] : [{ id, call: { run, slot: Number(slot) } }]
  })
  if (retries.length === 0) return new Map()
  const earlier = await db.run.findMany({ where: { id: { in: retries.map(({ call }) => call.run) } }, select: { id: true, number: true } })
  const numbers = new Map(earlier.map(({ id, number }) => [id, number]))
  return new Map(retries.map(({ id, call: { run, slot } }) => [id, { id: run, number: numbers.get(run) ?? null, slot }]))
}
