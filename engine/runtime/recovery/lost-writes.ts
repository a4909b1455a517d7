import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { ResolvedTarget } from '../../protocol/attest/attestation'
import { sentMsOf } from '../../protocol/attest/report-time'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import type { Trigger } from '../../protocol/schedule/due'
import { waitAtMost } from '../async/wait-at-most'
import type { RuntimeDeps } from '../deps'
import { listLostDeliveries } from '../relayer/lost-deliveries'
import { deploymentOfTask, type LoadedRun } from '../runs/load'
import { targetReaderOf } from '../runs/target-reader'

/** A chain that hangs must not delay the feeds on other chains. */
const MAX_READ_MS = 5_000

/**
 * Returns the time of a feed’s value that may come from a newer message than this run’s, if a restore or a recovery has lost that message’s
 * run. It is `Infinity` if a feed cannot be read, and null if there is no such value. `beforeMs` is the report time of the previous message.
 */
export async function findLostWriteMs(
  deps: RuntimeDeps,
  loaded: LoadedRun,
  trigger: Trigger,
  feeds: readonly ResolvedTarget[],
  beforeMs: number | null,
): Promise<number | null> {
  const sentMs = sentMsOf(trigger, loaded.run)
  const { transfer } = await deploymentOfTask(deps, loaded)
  // A transfer has no time of its own, but was made before it expired.
  if (sentMs > Math.max(deps.gaps?.at(-1)?.toMs ?? 0, transfer?.act.expiryMs ?? 0) + RESTORE_SKEW_MS) return null

  async function areWritersOlder(feed: ResolvedTarget): Promise<boolean> {
    const { found, isComplete } = await listLostDeliveries(deps, loaded, feed, sentMs)
    for (const { run: id } of found.toReversed()) {
      const writer = await deps.store.run(id)
      if (!writer || (writer.version === loaded.run.version && !writer.act ? sentMsOf(trigger, writer) : writer.dueMs) > sentMs)
        return false
    }
    return isComplete && found.length > 0
  }

  async function readLostMs(feed: ResolvedTarget): Promise<number> {
    const heldMs = (await (await targetReaderOf(deps, feed.chain)?.feeds())?.observedAtMs(feed)) ?? 0
    // A first-generation feed shows its time in seconds.
    const roundingMs = deps.chains.has(feed.chain) && feed.anchor !== ANCHOR_ADDRESS ? 999 : 0
    return heldMs <= (beforeMs ?? 0) || heldMs + roundingMs < sentMs || (await areWritersOlder(feed)) ? 0 : heldMs
  }

  const times = await Promise.all(feeds.map((feed) => waitAtMost(deps.clock, MAX_READ_MS, readLostMs(feed)).catch(() => undefined)))
  return Math.max(0, ...times.map((timeMs) => timeMs ?? 0)) || (times.includes(undefined) ? Number.POSITIVE_INFINITY : null)
}
