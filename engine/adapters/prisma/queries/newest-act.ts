import type { Hex } from 'viem'
import { type SignedAct, signedActSchema } from '../../../protocol/deploy/act'
import { groupCommit } from '../group-commit'
import type { Sql } from '../sql'

const MAX_PARSED_ACTS = 1_000

/** The SQL expression that turns the row `a` of `owner_act` into a `SignedAct`. */
export const SIGNED_ACT_SQL = `(jsonb_build_object('act', a.act, 'signature', a.signature) || jsonb_strip_nulls(jsonb_build_object('approvals', a.approvals)))`

/**
 * Returns a function that reads a deployment’s newest act. Every call reads the database, and concurrent calls share one query. An
 * unchanged row gives the same object as before, so it is not parsed, sent to a worker thread or verified there again for each run.
 */
export function createNewestActReader(sql: Sql): (deployment: Hex) => Promise<SignedAct | null> {
  const parsed = new Map<string, { text: string; signed: SignedAct }>()

  function parse({ id, text }: { id: string; text: string }): SignedAct {
    const known = parsed.get(id)
    if (known?.text === text) return known.signed
    const signed = signedActSchema.parse(JSON.parse(text))
    if (parsed.size >= MAX_PARSED_ACTS) parsed.clear()
    parsed.set(id, { text, signed })
    return signed
  }

  return groupCommit<Hex, SignedAct | null>({
    async write(ids) {
      const rows = await sql.ask<{ id: string; text: string }>(
        'newest_acts',
        `select d.id, ${SIGNED_ACT_SQL}::text as text
         from deployment d join owner_act a on a.owner_key = d.owner_key and a.nonce = d.act_nonce where d.id = any($1)`,
        [ids],
      )
      const found = new Map(rows.map((row) => [row.id, parse(row)]))
      return ids.map((id) => found.get(id) ?? null)
    },
    orderOf: (id) => id,
  })
}
