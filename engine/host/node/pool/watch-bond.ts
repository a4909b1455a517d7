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

/** The pool in the installation’s last reply to a poll: null if it has none, and undefined if no reply has said. */
type PolledPool = PoolLocation | null | undefined

/** Reads from the chain whether the key has a bond, and records that. It throws unless the result is all that the node can find out. */
async function checkBond({ folder, settings, polledPool, warn }: BondWatchDeps): Promise<void> {
  async function read(pool: PoolLocation) {
    const account = await openPoolAccount(folder, settings, pool)
    recordBond(folder, pool, (await account.bondOf(account.address)).status)
  }
  const joined = readJoinedPool(folder)
  if (joined?.hasBond) await read(joined)
  if (readJoinedPool(folder)?.hasBond) return
  const polled = polledPool()
  const named = polled === undefined ? await fetchPool(requireInstallation(settings)).catch(nullUnlessTransient) : polled
  if (!named) return
  try {
    await read(named)
  } catch (error) {
    // Waiting would stop the node for good: it has no URL for the pool’s chain, or the address holds no pool.
    const { code, message } = Fault.from(error)
    if (code !== 'chain_unknown' && code !== 'node_pool_unknown') throw error
    warn(
      `The node cannot read the installation’s pool, and signs although its journal is incomplete. ${message} If its key has a bond, stop the node and run “phat node leave-pool” with --rpc for the pool’s chain.`,
    )
  }
}

/** An installation that has no pool, or requires sign-in, will not name one in its list of operators later either. */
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
export function watchBond(deps: BondWatchDeps): PollLoop {
  const { folder, clock, journalSinceMs, warn, onChecked } = deps
  return startPollLoop({ clock, retryMs: RETRY_MS, onError: warn }, async ({ sleep }) => {
    const sinceMs = journalSinceMs()
    if (sinceMs === 0) return INTERVAL_MS
    const hasFailed = await checkBond(deps).then(
      () => false,
      (error: unknown) => {
        const { message, remedy } = Fault.from(error)
        warn(`The node cannot find out whether its key has a bond. ${message} ${remedy}`)
        return true
      },
    )
    if (!hasFailed && !isBondChecked(folder, sinceMs)) {
      recordBondCheck(folder, sinceMs)
      onChecked()
    }
    // A kick does not end this wait, so an installation cannot use up the operator’s RPC quota by naming another pool in each reply.
    await sleep(RETRY_MS)
    return hasFailed ? 0 : INTERVAL_MS
  })
}
