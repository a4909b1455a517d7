import * as z from 'zod'
import { hex32 } from '@/app/_schemas'
import { type Hex, hexSchema, sightedBlockSchema } from '@/bricks/kit'
import { createLruCache, firstAttemptKey, isKeyOf } from '@/engine/server'
import { Prisma } from '@/prisma/client/client'
import type { Database } from '../../database'
import { headLength, type RequestWithLocation, readFields, withoutCbor } from './request-log'
import type { RequestWatch } from './request-watch'

/** How many of the newest runs, and of the queued sightings, are joined with the chain’s logs. */
const MAX_ROWS = 1_000

/** A request as the engine saw it: the input of a run, or a sighting in the queue if it has no `runId`. */
export interface StoredRequest extends RequestWithLocation {
  runId: Hex | undefined
  /** The drand signature, once the engine has fetched it. */
  proof: Hex | undefined
}

const keysSchema = z.array(z.object({ key: z.string(), runId: hex32.nullable() }))
const inputPrefixSchema = z.object({
  key: z.string(),
  block: sightedBlockSchema,
  transaction: hex32,
  nth: z.int(),
  topics: z.array(hex32),
  data: z.string(),
  proof: hexSchema().nullable(),
})
type InputPrefix = z.output<typeof inputPrefixSchema>

/** Caches the start of each run’s input, which never changes and may be large. Null marks an input that is not an event. */
const inputPrefixes = createLruCache<InputPrefix | null>(20_000)

/**
 * Returns the requests in a deployment’s queue and those of its newest runs, newest run first. `watches` are those of its versions that
 * watched the current contract. If older runs were left out, the result is complete only from `fromBlock`.
 */
export async function findStoredRequests(
  db: Database,
  deployment: Hex,
  watches: readonly [RequestWatch, ...RequestWatch[]],
): Promise<{ requests: StoredRequest[]; fromBlock: number }> {
  const { protocol } = watches[0].requests
  // The queue is read first, so a sighting whose run starts meanwhile is in both lists instead of neither.
  const queued = keysSchema.parse(
    await db.$queryRaw`select key, null as "runId" from sighting where deployment_id = ${deployment} and input is not null
      order by position desc limit ${2 * MAX_ROWS}`,
  )
  const runs = keysSchema.parse(
    await db.$queryRaw`select trigger_key as key, id as "runId" from run where deployment_id = ${deployment} order by number desc limit ${MAX_ROWS}`,
  )
  const started = new Set(runs.map(({ key }) => key))
  const rows = [...queued.filter(({ key }) => !started.has(key)), ...runs]
  const cacheKey = ({ key, runId }: (typeof rows)[number]) => `${protocol}:${runId ?? `${deployment}:${key}`}`
  const known = new Map(rows.map((row) => [row.key, inputPrefixes.get(cacheKey(row))]))
  const missing = rows.filter(({ key }) => known.get(key) === undefined)
  const missingKeys = missing.map(({ key }) => key)
  const read = await readInputPrefixes(db, deployment, missingKeys, headLength(protocol))
  for (const row of missing) {
    const prefix = read.get(row.key) ?? null
    known.set(row.key, prefix)
    // A sighting that was dropped meanwhile may be queued again under the same key.
    if (prefix || row.runId) inputPrefixes.set(cacheKey(row), prefix)
  }
  const requests = rows.flatMap(({ key, runId }): StoredRequest[] => {
    const prefix = known.get(key)
    const fields = prefix && readFields(protocol, prefix)
    if (!prefix || !fields) return []
    const { block, transaction, nth, topics, proof } = prefix
    const log = { transaction, nth, topics, data: withoutCbor(protocol, prefix.data) }
    if (!watches.some((watch) => isKeyOf(watch, { kind: 'event', block, log }, firstAttemptKey(key)))) return []
    return [{ fields, transaction, block, runId: runId ?? undefined, proof: proof ?? undefined }]
  })
  const oldest = runs.length === MAX_ROWS ? requests.findLast(({ runId }) => runId) : undefined
  return { requests, fromBlock: oldest ? oldest.block.number + 1 : 0 }
}

async function readInputPrefixes(
  db: Database,
  deployment: Hex,
  keys: readonly string[],
  length: number,
): Promise<Map<string, InputPrefix>> {
  if (keys.length === 0) return new Map()
  const columns = Prisma.sql`input->'block' as block, input#>>'{log,transaction}' as transaction, input#>'{log,nth}' as nth,
    input#>'{log,topics}' as topics, left(input#>>'{log,data}', ${length}::int) as data, left(input->>'proof', 200) as proof`
  const rows = await db.$queryRaw`select key, ${columns} from sighting
      where deployment_id = ${deployment} and key = any(${keys}::text[]) and input->>'kind' = 'event'
    union all select trigger_key, ${columns} from run
      where deployment_id = ${deployment} and trigger_key = any(${keys}::text[]) and input->>'kind' = 'event'`
  const parsed = z.array(z.unknown()).parse(rows)
  return new Map(parsed.flatMap((row) => inputPrefixSchema.safeParse(row).data ?? []).map((prefix) => [prefix.key, prefix]))
}
