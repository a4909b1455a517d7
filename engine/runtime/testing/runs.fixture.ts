import type { Hex } from 'viem'
import type { Store } from '../../adapters/prisma/store'
import { newRun } from '../runs/new-run'

type RunFields = Partial<Parameters<typeof newRun>[0]> & { deployment: Hex; triggerKey: string }

/** Builds a run as a trigger would. By default it belongs to version 1, has no input, and is created and due at 1 ms. */
export const dueRun = ({ atMs = 1, ...fields }: RunFields) => newRun({ version: 1, input: null, dueMs: atMs, atMs, ...fields })

/** Stores a due run without its trigger’s checks, and returns its id. */
export async function startDueRun(store: Pick<Store, 'startRun'>, fields: RunFields): Promise<Hex> {
  const due = dueRun(fields)
  await store.startRun(due)
  return due.run
}
