import * as z from 'zod'
import type { runSummarySchema } from '@/app/_schemas'
import { isDecimal, isPrice } from '@/bricks/kit'
import type { Database } from '../database'

/** A run as lists show it, before its schema has parsed it. */
export type RunSummaryRow = z.input<typeof runSummarySchema>

const rowSchema = z.object({ run_id: z.string(), outputs: z.array(z.unknown()), count: z.int() })

const IS_NUMBER = '(@ like_regex "^-?[0-9.]+$" || exists(@.amount) && exists(@.quote))'
/** Selects the agreed values that may be a decimal or a price. The mode is strict, because a lax filter would also look inside lists. */
const NUMBERS = `strict $.values.*.* ? ${IS_NUMBER}`
/** Selects one short element for each brick that has such a value. */
const NUMERIC_BRICKS = `strict $.values.* ? (exists(@.* ? ${IS_NUMBER})).type()`

/**
 * Adds the agreed number to each run that has one. Postgres extracts it, so observations and long values never reach this process. A run
 * that takes one worker’s value gets none, because lists would present that value as agreed.
 */
export async function withAmounts(db: Database, runs: readonly RunSummaryRow[]): Promise<RunSummaryRow[]> {
  if (runs.length === 0) return []
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select run_id, jsonb_path_query_array(agreement, ${NUMBERS}::jsonpath, silent => true) as outputs,
        jsonb_array_length(jsonb_path_query_array(agreement, ${NUMERIC_BRICKS}::jsonpath, silent => true)) as count
      from agreement where run_id = any(${runs.map(({ id }) => id)}) and agreement -> 'unverified' is null`,
  )
  const amounts = new Map(
    rows.flatMap(({ run_id, outputs, count }) =>
      outputs
        .map(numberOf)
        .flatMap((amount) => (amount === undefined ? [] : [[run_id, { amount, ...(count > 1 && { agreedValues: count }) }] as const]))
        .slice(0, 1),
    ),
  )
  return runs.map((run) => ({ ...run, ...amounts.get(run.id) }))
}

const numberOf = (value: unknown): string | undefined => (isDecimal(value) ? value : isPrice(value) ? value.amount : undefined)
