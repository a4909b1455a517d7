// A cursor follows the final block. Whatever it passes without a search, such as a job’s history or a long outage, becomes its unsearched
// period, which is searched backwards with the requests that are left. New payments therefore never wait for old ones.

import type { PaymentCursor } from '../../../adapters/prisma/store'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { markProgress } from '../../async/stuck-loops'
import type { RuntimeDeps } from '../../deps'
import { type ChainPass, canContinue, readPage } from './chain-pass'
import { checkIds, hasOnlyIds, isFullyRecorded, readUsage } from './count-keys'
import { type FollowedJob, isFinished, type JobScan, moveCursor, scanKeyOf } from './followed-jobs'
import { logFailure } from './log-failure'
import { recordEvents } from './record-events'

/** Providers limit the topics of a filter, and Geth allows 1,000. */
const JOBS_PER_REQUEST = 100
/** The Safe module did not exist before this day, so no search of a public chain goes further back. */
const MODULE_RELEASE_MS = Date.UTC(2026, 11, 1)
/** A chain whose newest block is older than this has a clock of its own, as a fork or a test chain may. */
const MAX_CLOCK_LAG_MS = 86_400_000
/** After a failed request, a cursor waits until it is this far behind. Passing blocks would restart the search of its unsearched period. */
const MAX_WAIT_MS = 1_800_000
/** A node that serves fewer blocks in a request would need days for a job’s history, so it gets pauses like one that refuses. */
const MIN_USEFUL_RANGE = 100n
const CHECK_INTERVAL_MS = 3_600_000
const CHECK_UNSEARCHED_INTERVAL_MS = 600_000
const RETRY_REFUSED_MS = 600_000
/** A node that leaves out events without an error will probably do so again, and searching a whole history is expensive. */
const RETRY_FRUITLESS_MS = 86_400_000

const NOTHING_UNSEARCHED = { unsearchedFrom: null, unsearchedTo: null, unsearchedUntilMs: null } as const

const nextChecks = createLruCachePerDeps<number>(100_000)
/** The searches that wait for a retry. One whose period has grown meanwhile does not wait. */
const retries = createLruCachePerDeps<{ to: bigint | null; atMs: number }>(100_000)

/** Does one pass over the jobs of a chain. @throws if the chain cannot be read. */
export async function syncChain(deps: RuntimeDeps, pass: ChainPass, jobs: readonly (FollowedJob | JobScan)[]): Promise<void> {
  const scans: JobScan[] = []
  for (const job of jobs) {
    if ('cursor' in job) scans.push(job)
    else if (canContinue(pass)) scans.push(...(await openCursor(deps, pass, job)))
  }
  const behind = scans.filter((scan) => !isFinished(scan) && scan.cursor.block < pass.final.number)
  const refused = new Set<JobScan>()
  for (const group of groupScans(behind, ({ block }) => block))
    if (!(await followFinalBlock(deps, pass, group))) for (const scan of group) refused.add(scan)

  // The job that has waited longest comes first, because the requests may not last for all.
  const nextCheckOf = (scan: JobScan) => nextChecks(deps).get(scanKeyOf(scan)) ?? 0
  const toCheck = scans.filter((scan) => refused.has(scan) || nextCheckOf(scan) <= deps.clock.nowMs())
  for (const scan of toCheck.sort((a, b) => nextCheckOf(a) - nextCheckOf(b))) {
    if (!canContinue(pass)) break
    markProgress(pass.signal)
    if (refused.has(scan)) await pauseSearch(deps, pass, scan)
    else if (hasUnsearched(scan)) await endNeedlessSearch(deps, pass, scan)
    else await checkSearched(deps, pass, scan, 0)
  }

  const toSearch = scans.filter((scan) => hasUnsearched(scan) && !refused.has(scan) && !awaitsRetry(deps, scan))
  for (const group of groupScans(toSearch, ({ unsearchedTo }) => unsearchedTo)) await searchBackwards(deps, pass, group)
}

export const hasUnsearched = ({ cursor }: JobScan): boolean => cursor.unsearchedTo !== null

function awaitsRetry(deps: RuntimeDeps, scan: JobScan): boolean {
  const retry = retries(deps).get(scanKeyOf(scan))
  return retry !== undefined && retry.to === scan.cursor.unsearchedTo && deps.clock.nowMs() < retry.atMs
}

const retryAfter = (deps: RuntimeDeps, scan: JobScan, delayMs: number): void =>
  retries(deps).set(scanKeyOf(scan), { to: scan.cursor.unsearchedTo, atMs: deps.clock.nowMs() + delayMs })

/** Jobs whose search starts at the same block share their requests. */
function groupScans(scans: readonly JobScan[], placeOf: (cursor: PaymentCursor) => bigint | null): [JobScan, ...JobScan[]][] {
  const groups: [JobScan, ...JobScan[]][] = []
  for (const scan of scans) {
    const group = groups.find((one) => one.length < JOBS_PER_REQUEST && placeOf(one[0].cursor) === placeOf(scan.cursor))
    if (group) group.push(scan)
    else groups.push([scan])
  }
  return groups
}

const wholeHistoryOf = ({ block, untilMs }: Pick<PaymentCursor, 'block' | 'untilMs'>) => ({
  unsearchedFrom: 0n,
  unsearchedTo: block,
  unsearchedUntilMs: untilMs,
})

/** A new cursor starts at the final block. A job that the Safe has already used may have paid in any block before it. */
async function openCursor(deps: RuntimeDeps, pass: ChainPass, job: FollowedJob): Promise<JobScan[]> {
  const { wasGranted, keysUsed } = await readUsage(pass, job, pass.head)
  const start = { block: pass.final.number, untilMs: pass.final.timeMs }
  const cursor = { ...start, ...(wasGranted || keysUsed > 0 ? wholeHistoryOf(start) : NOTHING_UNSEARCHED) }
  return (await deps.store.movePaymentScan(job, undefined, cursor)) ? [{ ...job, cursor }] : []
}

/** Records the newest page of these blocks, and returns the last block that is left. Returns null if the node refuses. */
async function searchPage(deps: RuntimeDeps, pass: ChainPass, group: readonly JobScan[], first: bigint, last: bigint) {
  const page = await readPage(pass, group, first, last)
  if (!page) return null
  for (const scan of group) await recordEvents(deps, pass, scan, page.logs)
  return page.from - 1n
}

/** Moves the cursors to the final block, unless they wait after a failed request. Returns false if the node serves no logs. */
async function followFinalBlock(deps: RuntimeDeps, pass: ChainPass, group: readonly [JobScan, ...JobScan[]]): Promise<boolean> {
  const { final, chain } = pass
  const first = group[0].cursor.block + 1n
  const afterFirstPage = await searchPage(deps, pass, group, first, final.number)
  let last = afterFirstPage ?? final.number
  let hasFailed = afterFirstPage === null
  while (!hasFailed && last >= first && canContinue(pass)) {
    // An error keeps the pages before it, because a node may limit the rate at the same point in every pass.
    const left = await searchPage(deps, pass, group, first, last).catch((error: unknown) => logFailure(deps, chain.settings.id, error))
    if (typeof left === 'bigint') last = left
    else hasFailed = true
  }
  for (const scan of group) {
    if (hasFailed && final.timeMs - scan.cursor.untilMs < MAX_WAIT_MS) continue
    const unsearched = { unsearchedFrom: scan.cursor.unsearchedFrom ?? first, unsearchedTo: last, unsearchedUntilMs: final.timeMs }
    await moveCursor(deps, scan, { block: final.number, untilMs: final.timeMs, ...(last >= first && unsearched) })
  }
  return afterFirstPage !== null
}

/** Shortens the unsearched period of jobs whose periods end at the same block. */
async function searchBackwards(deps: RuntimeDeps, pass: ChainPass, group: readonly JobScan[]): Promise<void> {
  let open = group
  while (open[0] && canContinue(pass)) {
    const first = open.map(({ cursor }) => cursor.unsearchedFrom ?? 0n).reduce((a, b) => (a < b ? a : b))
    const last = await searchPage(deps, pass, open, first, open[0].cursor.unsearchedTo ?? 0n)
    if (last === null) {
      for (const scan of open) await pauseSearch(deps, pass, scan)
      return
    }
    const lastMs = last < first ? undefined : await readBlockTime(pass, last)
    const remaining: JobScan[] = []
    for (const scan of open) {
      const { unsearchedFrom, unsearchedUntilMs } = scan.cursor
      const shortened = { unsearchedTo: last, unsearchedUntilMs: unsearchedUntilMs && (lastMs ?? unsearchedUntilMs) }
      if (last < (unsearchedFrom ?? 0n) || isBeforeModule(deps, pass, scan, lastMs))
        await checkSearched(deps, pass, scan, RETRY_FRUITLESS_MS)
      else if (await moveCursor(deps, scan, shortened)) remaining.push(scan)
    }
    open = remaining
  }
  const isTooSlow = pass.maxRange !== undefined && pass.maxRange < MIN_USEFUL_RANGE
  if (isTooSlow) for (const scan of open) await pauseSearch(deps, pass, scan)
}

/** Returns undefined if the node has pruned the block. The period then keeps its later end, which is safe. */
async function readBlockTime(pass: ChainPass, number: bigint): Promise<number | undefined> {
  pass.requestsLeft--
  return (await pass.chain.block(number).catch(() => null))?.timeMs
}

/** A block’s time proves this only if the clocks are real. A local chain, or one in a simulation, is searched to its first block. */
function isBeforeModule({ clock }: RuntimeDeps, { chain, head }: ChainPass, { owner }: JobScan, timeMs: number | undefined): boolean {
  const hasRealClock = !chain.settings.local && owner.createdMs > MODULE_RELEASE_MS && clock.nowMs() - head.timeMs < MAX_CLOCK_LAG_MS
  return hasRealClock && timeMs !== undefined && timeMs < MODULE_RELEASE_MS
}

/** Checks a job whose blocks have all been searched. A node can leave out events without an error, and then nothing counts as searched. */
async function checkSearched(deps: RuntimeDeps, pass: ChainPass, scan: JobScan, retryMs: number): Promise<void> {
  const ids = await checkIds(deps, pass, scan)
  const { unsearchedTo, untilMs } = scan.cursor
  nextChecks(deps).set(scanKeyOf(scan), deps.clock.nowMs() + CHECK_INTERVAL_MS)
  if (ids === 'missing') {
    await moveCursor(deps, scan, wholeHistoryOf(scan.cursor))
    retryAfter(deps, scan, retryMs)
  } else if (ids === 'unknown' && hasUnsearched(scan)) {
    // Any payment may still be missing. One block stays unsearched, so that a retry repeats the check without the whole search.
    await moveCursor(deps, scan, { unsearchedFrom: unsearchedTo, unsearchedUntilMs: untilMs })
    retryAfter(deps, scan, RETRY_REFUSED_MS)
  } else if (hasUnsearched(scan)) await moveCursor(deps, scan, NOTHING_UNSEARCHED)
}

/** Ends a search that could add nothing to the record, such as that of a new job. */
async function endNeedlessSearch(deps: RuntimeDeps, pass: ChainPass, scan: JobScan): Promise<void> {
  if (await isFullyRecorded(deps, pass, scan)) await moveCursor(deps, scan, NOTHING_UNSEARCHED)
  nextChecks(deps).set(scanKeyOf(scan), deps.clock.nowMs() + CHECK_UNSEARCHED_INTERVAL_MS)
}

/** Handles a search that is refused or too slow. If every payment of a job has an id, the module’s count can show that none is missing. */
async function pauseSearch(deps: RuntimeDeps, pass: ChainPass, scan: JobScan): Promise<void> {
  const isComplete = (await checkIds(deps, pass, scan)) === 'complete' && hasOnlyIds(scan)
  nextChecks(deps).set(scanKeyOf(scan), deps.clock.nowMs() + CHECK_INTERVAL_MS)
  if (isComplete && hasUnsearched(scan)) {
    const lacksDetails = await deps.store.lacksPaymentDetails(scan)
    await moveCursor(deps, scan, lacksDetails ? { unsearchedUntilMs: null } : NOTHING_UNSEARCHED)
  }
  retryAfter(deps, scan, RETRY_REFUSED_MS)
}
