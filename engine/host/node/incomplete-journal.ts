/**
 * A journal that began after its key does not know every run that the key has signed. An owner and an installation can together present
 * such a run as a new one, by signing its nonce again or replaying its webhook. The key would then sign twice, and lose its bond.
 */

import { existsSync } from 'node:fs'
import { Fault } from '../../../bricks/kit'
import { systemClock } from '../../adapters/clock/system-clock'
import { ensureJournalStart } from './database'
import { isKeyUnused, type NodeFolder } from './folder'
import { withJournalUrl } from './journal-url'
import type { Policy } from './policy'
import { isBondChecked, readJoinedPool } from './pool/find-pool'

const NEW_KEY = 'create a node with a new key in another folder: phat node init --dir FOLDER'

const incompleteJournal = (consequence: string, remedy: string, retry = false): Fault =>
  new Fault('node_journal_incomplete', `The node’s journal began later than its key, so it could sign a run twice. ${consequence}`, {
    remedy,
    retry,
  })

const bondAtRisk = (): Fault =>
  incompleteJournal('It refuses runs while the key has a bond in a pool.', `Its operator should run “phat node leave-pool”, and ${NEW_KEY}`)

const bondUnknown = (): Fault =>
  incompleteJournal(
    'It refuses runs until it has found out whether the key has a bond in the installation’s pool.',
    'That normally takes a few seconds after it connects. Otherwise, its operator should read its log, and check the RPC URL for the pool’s chain.',
    true,
  )

/** Returns why a node must not take part in runs, or undefined if it may. @throws {Fault} `settings_invalid`. */
export function findJournalRisk(folder: Pick<NodeFolder, 'paths'>, journalSinceMs: number, { owners }: Policy): Fault | undefined {
  if (journalSinceMs === 0) return undefined
  if (readJoinedPool(folder)?.hasBond) return bondAtRisk()
  if (owners !== 'any') return isBondChecked(folder, journalSinceMs) ? undefined : bondUnknown()
  return incompleteJournal(
    'It refuses runs while its policy admits any owner.',
    `Its operator should run “phat node leave-pool” if the key has a bond, and ${NEW_KEY}. A key without a bond can serve the owners that policy.json lists.`,
  )
}

/**
 * Refuses to put a key in a pool unless its journal has everything that the key has signed.
 * @throws {Fault} `node_journal_incomplete`, `node_running`, `node_journal_down`.
 */
export async function requireCompleteJournal(folder: NodeFolder, migrationsDir: string, hasBond: boolean): Promise<void> {
  if (isKeyUnused(folder)) return
  const readStart = (url: string) => ensureJournalStart(url, folder, systemClock.nowMs())
  if (existsSync(folder.paths.postgres) && (await withJournalUrl(folder, { command: 'join-pool', migrationsDir }, readStart)) === 0) return
  throw hasBond ? bondAtRisk() : incompleteJournal('It cannot join a pool, and nothing was sent.', `To join, ${NEW_KEY}`)
}
