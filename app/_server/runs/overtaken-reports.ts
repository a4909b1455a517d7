import * as z from 'zod'
import type { Run } from '@/app/_schemas'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import type { Database } from '../database'

const observedAtOf = (report: unknown): number => z.object({ observedAt: z.coerce.number() }).parse(report).observedAt

/** Removes the reports whose Substrate account has carried a later run since. The run’s own events cannot show that. */
export async function withoutOvertaken(
  db: Database,
  missing: Run['missing'],
  settlements: readonly { slot: number; chain: string; account: string; report: unknown }[],
): Promise<Run['missing']> {
  if (!missing) return null
  const slots = new Set(missing.slots)
  for (const { slot, chain, account, report } of splitByFamily(settlements.filter(({ slot }) => slots.has(slot))).substrate) {
    const where = { chain, account, status: 'final' }
    const last = await db.settlement.findFirst({ where, orderBy: { nonce: 'desc' }, select: { report: true } })
    if (last && observedAtOf(last.report) > observedAtOf(report)) slots.delete(slot)
  }
  return slots.size === 0 ? null : { ...missing, slots: [...slots] }
}
