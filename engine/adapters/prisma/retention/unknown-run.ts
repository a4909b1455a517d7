import { Fault } from '../../../../bricks/kit'
import type { Transaction } from '../client'

/** Builds the fault for a run that is not in the database. Most deleted runs leave no row, so they cannot be told from a wrong id. */
export async function unknownRun(db: Pick<Transaction, 'instance'>, id: string): Promise<Fault> {
  const untilMs = (await db.instance.findFirst({ select: { deletedUntilMs: true } }))?.deletedUntilMs
  if (!untilMs) return new Fault('run_unknown', `There is no run ${id} here.`, { remedy: 'Look for it in the list of runs.' })
  const day = new Date(Number(untilMs)).toISOString().slice(0, 10)
  return new Fault('run_unknown', `There is no run ${id} here. If it ended on or before ${day}, the retention setting has deleted it.`, {
    remedy: 'Pin a run to keep it. Its transactions remain on their chains.',
  })
}
