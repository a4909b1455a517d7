import * as z from 'zod'
import { toStorableJson } from '../../observe/storable'
import type { DeploymentStore, NewRun } from '../../world'
import { groupCommit } from './group-commit'
import type { Sql } from './sql'

/** A run that is to start: by an owner’s act with the message that was signed, or by another’s message with what is noted when it is skipped. */
type Start = { run: NewRun; message: string } | { run: NewRun; otherwise: NewRun }

const startedSchema = z.enum(['created', 'exists', 'skipped', 'stale'])
const pressedSchema = z.enum(['created', 'replayed', 'busy', 'stale'])

/** Starts runs. Those that are asked for in one moment share a transaction, and however many there are, they hold two connections. */
export function createStarts(sql: Sql): Pick<DeploymentStore, 'startRun' | 'pressRun'> {
  const start = groupCommit<Start, string>({
    async write(starts) {
      const [row] = await sql.ask<{ outcomes: string[] }>('start_runs', 'select start_runs($1::jsonb) as outcomes', [
        toStorableJson(starts),
      ])
      return row?.outcomes ?? []
    },
    orderOf: ({ run }) => run.deployment,
  })
  return {
    startRun: async (run, skipped) => startedSchema.parse(await start({ run, otherwise: skipped })),
    pressRun: async (run, message) => pressedSchema.parse(await start({ run, message })),
  }
}
