import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { ClaimedPublication, PublicationStore, Store } from '../../adapters/prisma/store'
import type { Clock } from '../../interfaces'
import { describePendingRestore } from '../../protocol/health/restore'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { nextAttemptMs, type RetrySchedule } from '../async/retry-schedule'
import { crashAfter } from '../runs/crash-point'
import { type PublishDeps, publish } from './publish'

/** Each owner has at most one upload in progress per engine, so that one owner’s hanging service cannot occupy all of them. */
export const MAX_CONCURRENT_UPLOADS = 4
/** Longer than any attempt. If an engine dies, its publications are retried after this time. */
const LEASE_MS = 5 * 60_000
/** These attempts take a little more than a day. */
export const RETRIES = { firstBackoffMs: 5_000, maxBackoffMs: 3_600_000, maxRetryAfterMs: 3_600_000, maxTries: 36 } satisfies RetrySchedule
/** Notifications wake the loop. This poll only covers a change of the wall clock. */
const IDLE_POLL_MS = 3_600_000
/** The delay when a due publication is locked by another transaction. */
const MIN_POLL_MS = 250

/** The dependencies of the publishing loop. */
export type PublishLoopDeps = PublishDeps & {
  store: PublicationStore & Pick<Store, 'listen' | 'lastRestore'>
  clock: Clock
  log(message: string): void
}

/** Uploads queued publications until it is stopped. Any number of engines may run it, because each attempt holds a lease on its row. */
export function startPublishLoop(deps: PublishLoopDeps): { stop(): Promise<void> } {
  const { store, clock, log } = deps
  const active = new Map<Hex, ClaimedPublication>()
  const claimNext = createRoundRobinClaim(deps)
  const onError = (message: string) => log(`Publishing: ${message}`)
  let unlisten: (() => Promise<void>) | undefined
  const loop: PollLoop = startPollLoop({ clock, onError, retryMs: RETRIES.firstBackoffMs }, async ({ signal }) => {
    unlisten ??= await store.listen('phat_publications', () => loop.kick())
    // An upload cannot be taken back, and the owner may have turned archiving off after the backup.
    if (describePendingRestore(await store.lastRestore())) return IDLE_POLL_MS
    while (active.size < MAX_CONCURRENT_UPLOADS && !signal.aborted) {
      const busyOwners = [...active.keys()]
      const publication = await claimNext(busyOwners)
      if (!publication) {
        const nextMs = (await store.nextPublicationMs(busyOwners)) ?? Number.POSITIVE_INFINITY
        return Math.min(Math.max(nextMs - clock.nowMs(), MIN_POLL_MS), IDLE_POLL_MS)
      }
      active.set(publication.owner, publication)
      void attempt(deps, publication, signal)
        .catch((error: unknown) => void (signal.aborted || onError(Fault.from(error).message)))
        .finally(() => {
          // An attempt that a shutdown ended still holds its claim, which `stop` releases.
          if (!signal.aborted) active.delete(publication.owner)
          loop.kick()
        })
    }
    return IDLE_POLL_MS
  })
  return {
    async stop() {
      await loop.stop()
      await unlisten?.()
      // An upload can take a minute, and repeating it gives the same address. So the engine does not wait for it.
      const releases = [...active.values()].map((publication) => store.releasePublication(publication, clock.nowMs()))
      await Promise.all(releases).catch((error: unknown) => onError(Fault.from(error).message))
    },
  }
}

/** Claims one publication per owner and round. In order of due time alone, a few long backlogs would delay all other owners for hours. */
function createRoundRobinClaim({ store, clock }: PublishLoopDeps) {
  const served = new Set<Hex>()
  return async (busyOwners: readonly Hex[]): Promise<ClaimedPublication | null> => {
    const idleServed = [...served].filter((owner) => !busyOwners.includes(owner))
    let publication = await store.claimPublication(clock.nowMs(), LEASE_MS, [...busyOwners, ...idleServed])
    if (!publication && idleServed.length > 0) {
      served.clear()
      publication = await store.claimPublication(clock.nowMs(), LEASE_MS, busyOwners)
    }
    if (publication) served.add(publication.owner)
    return publication
  }
}

async function attempt(deps: PublishLoopDeps, publication: ClaimedPublication, stopping: AbortSignal): Promise<void> {
  const { store, clock } = deps
  try {
    // Attempts are counted when they are claimed, so this also ends a publication that keeps crashing its engine.
    if (publication.tries > RETRIES.maxTries) throw interrupted()
    const address = await publish(deps, publication, stopping)
    crashAfter('publication.uploaded')
    await store.completePublication(publication, address, clock.nowMs())
  } catch (error) {
    if (stopping.aborted) return
    // An internal error comes from the database or is a defect, and a thread reports it as a fault. Its text is for the admin’s log only.
    const fault = Fault.from(error)
    const isInternal = fault.code === 'internal'
    if (isInternal) deps.log(`Publishing ${publication.subject}: ${fault.message}`)
    const { code, message, remedy, retry, retryAfterMs } = isInternal ? interrupted() : fault
    const nowMs = clock.nowMs()
    const nextMs = retry ? nextAttemptMs(RETRIES, { nowMs, tries: publication.tries, retryAfterMs }) : null
    await store.failPublication(publication, { code, message, remedy }, nextMs, nowMs)
  }
}

const interrupted = (): Fault =>
  new Fault('publication_interrupted', 'The engine could not complete the attempt.', {
    remedy: 'If the error persists, ask an admin to check the engine’s log.',
    retry: true,
  })
