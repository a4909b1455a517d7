import type { Hex } from 'viem'
import * as z from 'zod'
import type { NetworkWork, OffenceRecord } from '../../../interfaces'
import type { Database } from '../client'
import { hex } from '../column-schemas'

/** Stores proofs of equivocation, where a worker signed two conflicting results in one run. */
export interface EquivocationStore {
  /** Stores the proof of a worker’s equivocation in a run. A second proof for the same worker and run is ignored. */
  saveEquivocation(offence: Pick<OffenceRecord, 'run' | 'worker' | 'address' | 'node' | 'atMs'>, proof: object): Promise<void>
  /** Turns the equivocations stored since the last call into a simulation input at `block`. Returns null if there are none. */
  consumeEquivocations(block: number): Promise<NetworkWork | null>
  /** Returns the proof of a worker’s equivocation in a run, or null if there is none. */
  equivocationProof(run: Hex, worker: number): Promise<unknown>
  /** Whether a worker has been recorded as disproved in a run. */
  wasDisproved(run: Hex, worker: number): Promise<boolean>
}

const equivocationsSchema = z.array(z.object({ run: hex, worker: z.int(), level: z.literal(4) }))

/** Implements `EquivocationStore` in Postgres. */
export function createEquivocationStore(db: Database): EquivocationStore {
  return {
    async saveEquivocation({ run, worker, address, node, atMs }, proof) {
      await db.$executeRaw`insert into offence (run_id, worker, level, address, node, at_ms, proof, heard)
        values (${run}, ${worker}, 4, ${address}, ${node}, ${atMs}, ${JSON.stringify(proof)}::jsonb, false) on conflict do nothing`
    },
    consumeEquivocations: (block) =>
      db.$transaction(async (tx) => {
        const rows = await tx.$queryRaw`update offence set heard = true where not heard returning run_id as run, worker, level`
        const offences = equivocationsSchema.parse(rows)
        if (offences.length === 0) return null
        await tx.$executeRaw`insert into worker_epoch (worker, epoch, runs, late, wrong)
          select did.worker, r.epoch, 0, 0, count(*) from jsonb_to_recordset(${JSON.stringify(offences)}::jsonb) as did(run text, worker int)
            join run r on r.id = did.run group by did.worker, r.epoch
          on conflict (worker, epoch) do update set wrong = worker_epoch.wrong + excluded.wrong`
        await tx.$executeRaw`insert into worker_committee (worker, epoch, deployment_id, runs, late, wrong, last_run_id)
          select did.worker, r.epoch, r.deployment_id, 0, 0, count(*), (array_agg(r.id order by r.number desc))[1]
          from jsonb_to_recordset(${JSON.stringify(offences)}::jsonb) as did(run text, worker int) join run r on r.id = did.run
          group by did.worker, r.epoch, r.deployment_id
          on conflict (worker, epoch, deployment_id) do update set wrong = worker_committee.wrong + excluded.wrong`
        const work = { worked: [], offences }
        await tx.networkWork.create({ data: { block, work } })
        return { block, ...work }
      }),
    async equivocationProof(run, worker) {
      const row = await db.offence.findUnique({ where: { runId_worker_level: { runId: run, worker, level: 4 } }, select: { proof: true } })
      return row?.proof ?? null
    },
    wasDisproved: async (runId, worker) => (await db.offence.count({ where: { runId, worker, level: 3 } })) > 0,
  }
}
