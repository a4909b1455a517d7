import * as z from 'zod'
import type { SourceStep } from '../../../protocol/health/sources/source-plan'
import { Prisma, type Transaction } from '../client'
import { readPacked } from '../retention/read-packed'

/** An exchange’s ticker response is far shorter than this. For a longer response, only the status is used. */
const MAX_BODY_LENGTH = 8_192

const amount = z.string().transform(Number).nullable()
const text = z.string().nullable()
/** An error code or a price. Statistics show codes to guests, so free text must not pass for a code. */
const TOKEN = /^[\w.+-]{1,100}$/
const code = z.string().regex(TOKEN).nullable()
const MAX_TEXT_LENGTH = 8_000
const MAX_STEP_MS = 86_400_000

const stepSchema = z.object({
  state: z.enum(['ok', 'skipped', 'fault']),
  ms: z.number().min(0).max(MAX_STEP_MS).nullable(),
  code,
  text,
  because: code,
  missed: z.array(z.object({ title: z.string(), message: z.string() })).nullable(),
  // Notes arrive as pairs, because a source may be called `__proto__`, which `z.record` drops.
  notes: z
    .array(z.tuple([z.string(), z.string()]))
    .transform((notes) => Object.fromEntries(notes.filter(([, note]) => TOKEN.test(note))))
    .nullable(),
  input: amount,
  output: amount,
})

const digestSchema = z.object({
  observedAtMs: z.number(),
  steps: z.record(z.string(), stepSchema),
  replies: z.array(z.object({ url: z.string(), status: z.int().nullable(), code, body: text, receivedAtMs: z.number().nullable() })),
  agreed: z.record(z.string(), amount),
})

/** SQL expression: the entries of a JSON object. Unlike `jsonb_each`, it yields no rows instead of an error for other values. */
const entriesOf = (value: Prisma.Sql) => Prisma.sql`jsonb_each(case when jsonb_typeof(${value}) = 'object' then ${value} end)`

/** SQL expression: the first decimal or price among some ports, as text. */
const firstAmount = (ports: Prisma.Sql) => Prisma.sql`(select amount from ${entriesOf(ports)} port, lateral (
    select case jsonb_typeof(port.value) when 'string' then port.value #>> '{}' when 'object' then port.value->>'amount' end as amount) found
  where length(amount) <= 100 and amount ~ '^-?[0-9]+([.][0-9]+)?$' limit 1)`

const committeeSchema = z.array(z.object({ f: z.int().nullable() }))

/**
 * Loads what source samples need of a run’s observations. Postgres extracts it, so large replies never reach this process. A trace is
 * a worker’s unsigned claim, so an observation whose trace is malformed is left out.
 */
export async function loadRunDigest(db: Pick<Transaction, 'packedRun' | '$queryRaw'>, run: string, steps: readonly SourceStep[]) {
  const urls = steps.flatMap(({ listed }) => listed.map(({ url }) => url))
  const [committee] = committeeSchema.parse(await db.$queryRaw`select (prepared#>>'{committee,f}')::int as f from run where id = ${run}`)
  const f = committee?.f ?? 0
  const observations = await digest(db, run, urls, Prisma.sql`observation o where o.run_id = ${run} order by o.worker`)
  const packed = observations.length > 0 ? [] : (await readPacked(db, run)).observations
  if (packed.length === 0) return { f, observations }
  const json = JSON.stringify(packed.map(({ body, trace, exchanges }) => ({ body, trace, exchanges })))
  return { f, observations: await digest(db, run, urls, Prisma.sql`jsonb_populate_recordset(null::observation, ${json}::jsonb) o`) }
}

async function digest(db: Pick<Transaction, '$queryRaw'>, run: string, listedUrls: readonly string[], observations: Prisma.Sql) {
  const rows = z.array(z.unknown()).parse(
    await db.$queryRaw`select o.body->'observedAtMs' as "observedAtMs",
        (select coalesce(jsonb_object_agg(t.key, jsonb_build_object('state', t.value->'state', 'ms', t.value->'ms',
            'code', t.value#>'{fault,code}', 'because', t.value#>'{because,code}', 'missed', t.value#>'{fault,sources}',
            'text', left(coalesce(t.value#>>'{fault,message}', t.value->>'reason'), ${MAX_TEXT_LENGTH}::int),
            'notes', (select jsonb_agg(jsonb_build_array(note.key, note.value)) from ${entriesOf(Prisma.sql`t.value->'notes'`)} note),
            'input', ${firstAmount(Prisma.sql`t.value->'inputs'`)}, 'output', ${firstAmount(Prisma.sql`t.value->'outputs'`)})), '{}')
          from ${entriesOf(Prisma.sql`o.trace`)} t) as steps,
        (select coalesce(jsonb_agg(jsonb_build_object('url', e#>'{request,url}', 'status', e#>'{reply,status}', 'code', e#>'{fault,code}',
            'receivedAtMs', e#>'{reply,receivedAtMs}',
            'body', case when length(e#>>'{reply,body}') <= ${MAX_BODY_LENGTH} then e#>'{reply,body}' end) order by n), '[]')
          from jsonb_array_elements(o.exchanges) with ordinality as exchange(e, n)
          where ${listedUrls.length > 0} and e#>>'{request,url}' = any(${listedUrls}::text[])) as replies,
        (select coalesce(jsonb_object_agg(v.key, ${firstAmount(Prisma.sql`v.value`)}), '{}')
          from agreement a, jsonb_each(a.agreement->'values') v where a.run_id = ${run}) as agreed
      from ${observations}`,
  )
  return rows.flatMap((row) => digestSchema.safeParse(row).data ?? [])
}
