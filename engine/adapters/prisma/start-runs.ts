import * as z from 'zod'
import { toStorableJson } from '../../observe/storable'
import type { DeploymentStore, NewRun } from '../../world'
import { groupCommit } from './group-commit'
import type { Sql } from './sql'

/**
 * A request to start a run. A manual run comes with the `message` that its owner signed. A run for an incoming message comes with
 * `otherwise`, the skipped run to store if the deployment is busy.
 */
type Start = { run: NewRun; message: string } | { run: NewRun; otherwise: NewRun }

const startedSchema = z.enum(['created', 'exists', 'skipped', 'stale'])
const pressedSchema = z.enum(['created', 'replayed', 'busy', 'stale'])

/**
 * Implements `startRun` and `pressRun` of `DeploymentStore`. Concurrent requests are batched by group commit, so they use at most two
 * connections under any load.
 */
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
