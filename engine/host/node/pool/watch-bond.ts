import { Fault } from '../../../../bricks/kit'
import type { PoolLocation } from '../../../adapters/nodes/protocol'
import type { Clock } from '../../../interfaces'
import { type PollLoop, startPollLoop } from '../../../runtime/async/poll-loop'
import type { NodeFolder } from '../folder'
import { type NodeSettings, requireInstallation } from '../settings'
import { openPoolAccount } from './account'
import { fetchPool, isBondChecked, readJoinedPool, recordBond, recordBondCheck } from './find-pool'

const INTERVAL_MS = 60 * 60_000
const RETRY_MS = 15_000

/** The pool in the installation’s last reply to a poll: null if it has none, and undefined if its release does not say. */
type PolledPool = PoolLocation | null | undefined

/** Reads from the chain whether the key has a bond, and records that. It throws unless the result is all that the node can find out. */
async function checkBond(folder: NodeFolder, settings: NodeSettings, polled: PolledPool): Promise<void> {
  async function read(pool: PoolLocation) {
    const account = await openPoolAccount(folder, settings, pool)
    recordBond(folder, pool, (await account.bondOf(account.address)).status)
  }
  const joined = readJoinedPool(folder)
  if (joined?.hasBond) await read(joined)
  if (readJoinedPool(folder)?.hasBond) return
  const named = polled === undefined ? await fetchPool(requireInstallation(settings)).catch(nullUnlessTransient) : polled
  if (named) await read(named)
}

/** An older installation that has no pool, or requires sign-in, will not name one later either. */
function nullUnlessTransient(error: unknown): null {
  if (Fault.from(error).retry) throw error
  return null
}

interface BondWatchDeps {
  folder: NodeFolder
  settings: NodeSettings
  clock: Clock
  journalSinceMs(): number
  polledPool(): PolledPool
  warn(message: string): void
  /** Called after the first check since the journal began. */
  onChecked(): void
}

/** Keeps checking the bond of a key whose journal is incomplete, because the local record of the bond is lost with the node’s disk. */
export const watchBond = ({ folder, settings, clock, journalSinceMs, polledPool, warn, onChecked }: BondWatchDeps): PollLoop =>
  startPollLoop({ clock, retryMs: RETRY_MS, onError: warn }, async () => {
    const sinceMs = journalSinceMs()
    if (sinceMs === 0) return INTERVAL_MS
    try {
      await checkBond(folder, settings, polledPool())
    } catch (error) {
      const { message, remedy } = Fault.from(error)
      warn(`The node cannot find out whether its key has a bond. ${message} ${remedy}`)
      return RETRY_MS
    }
    if (isBondChecked(folder, sinceMs)) return INTERVAL_MS
    recordBondCheck(folder, sinceMs)
    onChecked()
    return INTERVAL_MS
  })
