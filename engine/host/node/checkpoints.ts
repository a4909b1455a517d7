import type { Checkpoint, Checkpoints } from '../../adapters/nodes/checkpoint'
import { openSql } from '../../adapters/prisma/sql'
import { recoverSigner } from '../../adapters/vault/keys'
import type { Signer, WallClock } from '../../interfaces'
import { hashOf } from '../../protocol/observe/witness'

const digestOf = ({ position, atMs }: Omit<Checkpoint, 'signature'>) => hashOf('phat.checkpoint/1', { position, atMs })

/** The checkpoints of a running node. */
export interface JournalCheckpoints extends Checkpoints {
  /** The time from which the journal has everything that the key signed, or 0 if it always had. A rollback moves it forward. */
  sinceMs(): number
  close(): Promise<void>
}

interface CheckpointDeps {
  url: string
  signer: Signer
  clock: WallClock
  /** Called after a rollback has been recorded. */
  onRollback(sinceMs: number): void
}

/**
 * Keeps a journal’s position in the journal’s own database. A position is committed before it is signed, so neither a crash nor a clock
 * change can put a genuine checkpoint ahead of an intact journal.
 */
export async function openCheckpoints({ url, signer, clock, onRollback }: CheckpointDeps): Promise<JournalCheckpoints> {
  const sql = openSql(url, 1)
  let position = 0
  let sinceMs = 0

  /** Runs a statement on the key’s row, and returns the row’s position. */
  async function query(name: string, statement: string, ...values: number[]): Promise<number> {
    const [row] = await sql.ask<{ position: bigint; since_ms: bigint }>(name, statement, [signer.address, ...values])
    if (!row) throw new Error('The journal has no row for this key.')
    position = Math.max(position, Number(row.position))
    sinceMs = Math.max(sinceMs, Number(row.since_ms))
    return Number(row.position)
  }

  await query('read_position', 'select position, since_ms from node.journal where address = $1')
  return {
    sinceMs: () => sinceMs,
    async issue() {
      const advance = 'update node.journal set position = position + 1 where address = $1 returning position, since_ms'
      const fields = { position: await query('advance_position', advance), atMs: Math.round(clock.nowMs()) }
      return { ...fields, signature: signer.sign(digestOf(fields)) }
    },
    async compare(checkpoint) {
      if (checkpoint.position <= position || recoverSigner(digestOf(checkpoint), checkpoint.signature) !== signer.address) return
      // A journal that began after the checkpoint already refuses what it lacks, and only takes over the position.
      const isRollback = checkpoint.atMs >= sinceMs
      const adopt = `update node.journal set position = greatest(position, $2), since_ms = greatest(since_ms, $3)
        where address = $1 returning position, since_ms`
      await query('adopt_position', adopt, checkpoint.position, isRollback ? Math.max(Math.round(clock.nowMs()), checkpoint.atMs) : 0)
      if (isRollback) onRollback(sinceMs)
    },
    close: sql.close,
  }
}
