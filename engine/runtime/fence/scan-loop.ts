import { Fault } from '../../../bricks/kit'
import { generationOf } from '../../protocol/deploy/terms'
import { createLruCachePerDeps } from '../async/lru-cache'
import { mapConcurrent } from '../async/map-concurrent'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { markProgress } from '../async/stuck-loops'
import { untilAborted, waitAtMost } from '../async/wait-at-most'
import type { RuntimeDeps } from '../deps'
import { loadVersion } from '../runs/load'
import { invalidateFence } from './read-fence'
import { type Cursor, openCursors, type ScanResult, startOf, unsearchedGapOf } from './scan-cursor'
import { scanEvm, scanNewestBlocks } from './scan-evm'
import { scanSubstrate } from './scan-substrate'

const INTERVAL_MS = 30_000
/** Providers limit the topics of a filter, and Geth allows 1,000. */
const DEPLOYMENTS_PER_REQUEST = 100
const MIN_REFRESH_MS = 1_000

type Group = [Cursor, ...Cursor[]]

/** Searches every chain once for calls that this database does not know. Several engines may do so at once. */
export async function scanCalls(deps: RuntimeDeps, signal?: AbortSignal): Promise<void> {
  const deployments = await deps.store.callingDeployments()
  if (deployments.length === 0) return
  const stored = await deps.store.callScans(deployments.map(({ id }) => id))
  const cursors: Cursor[] = []
  for (const { id, version } of deployments) {
    const own = stored.filter(({ deploymentId }) => deploymentId === id)
    const loaded = await loadVersion(deps, id, version).catch((error: unknown) => logFailure(deps, id, error))
    for (const cursor of loaded ? await openCursors(deps, loaded, own) : []) cursors.push({ ...cursor, loop: signal })
  }
  await mapConcurrent(groupCursors(deps, cursors), async (group) => {
    if (!signal?.aborted) await scanGroup(deps, group)
    markProgress(signal)
  })
}

/** Groups the cursors that can share a search, because they follow the same anchor from the same place. */
export function groupCursors(deps: Pick<RuntimeDeps, 'chains' | 'gaps'>, cursors: readonly Cursor[]): Group[] {
  const groups: Group[] = []
  const newestByPlace = new Map<string, Group>()
  for (const cursor of cursors) {
    const { block, timeMs } = startOf(deps, cursor)
    const contract = deps.chains.has(cursor.chain) ? generationOf(cursor.loaded.terms) : cursor.deploymentId
    const place = [cursor.chain, contract, block ?? timeMs, unsearchedGapOf(deps, cursor)?.toMs].join()
    const group = newestByPlace.get(place)
    if (group && group.length < DEPLOYMENTS_PER_REQUEST) group.push(cursor)
    else {
      const created: Group = [cursor]
      groups.push(created)
      newestByPlace.set(place, created)
    }
  }
  return groups
}

async function scanGroup(deps: RuntimeDeps, cursors: Group): Promise<void> {
  const [first] = cursors
  const { chain } = first
  const [evm, substrate] = [deps.chains.get(chain), deps.substrateChains.get(chain)]
  const scan = evm ? scanEvm(deps, evm, cursors) : substrate && scanSubstrate(deps, substrate, first)
  const result = await scan?.catch((error: unknown): ScanResult => logFailure(deps, chain, error) ?? 'unsearchable')
  const gap = unsearchedGapOf(deps, first)
  for (const { deploymentId } of cursors) {
    if (gap && result && result !== 'waiting')
      await deps.store.endRestoreSearch(
        deploymentId,
        { chain, restoredMs: gap.toMs, isComplete: result === 'complete' },
        deps.clock.nowMs(),
      )
    invalidateFence(deps, deploymentId)
  }
}

const loggedFailures = createLruCachePerDeps<number>(1_000)

/** A provider may refuse every search, so a chain’s or a deployment’s failure is logged once an hour. */
function logFailure(deps: RuntimeDeps, subject: string, error: unknown): undefined {
  if (deps.clock.nowMs() < (loggedFailures(deps).get(subject) ?? 0) + 3_600_000) return
  loggedFailures(deps).set(subject, deps.clock.nowMs())
  deps.log(`Searching for unknown calls (${subject}): ${Fault.from(error).message}`)
}

const refreshes = createLruCachePerDeps<{ done: Promise<void>; freshUntilMs: number }>(10_000)

/** Searches for one deployment’s newest calls, unless that is in progress or was just done. It never rejects. */
export function refreshScan(deps: RuntimeDeps, cursor: Cursor): Promise<void> {
  const key = `${cursor.deploymentId}/${cursor.chain}`
  const known = refreshes(deps).get(key)
  if (known && deps.clock.nowMs() < known.freshUntilMs) return known.done
  const chain = unsearchedGapOf(deps, cursor) ? undefined : deps.chains.get(cursor.chain)
  const done = (chain ? scanNewestBlocks(deps, chain, cursor) : scanGroup(deps, [cursor]))
    .catch((error: unknown) => logFailure(deps, cursor.chain, error))
    .finally(() => {
      refreshes(deps).set(key, { done, freshUntilMs: deps.clock.nowMs() + Math.max(chain?.settings.blockTimeMs ?? 0, MIN_REFRESH_MS) })
      invalidateFence(deps, cursor.deploymentId)
    })
  refreshes(deps).set(key, { done, freshUntilMs: Number.POSITIVE_INFINITY })
  return done
}

/** Searches an EVM chain for one deployment’s calls now, and returns whether that has covered the present. It never rejects. */
export async function searchToHead(deps: RuntimeDeps, cursor: Cursor): Promise<boolean> {
  const chain = deps.chains.get(cursor.chain)
  try {
    const isBehind = Boolean((await deps.findBehind?.(cursor.chain, 'latest'))?.length)
    return chain !== undefined && !isBehind && (await scanEvm(deps, chain, [cursor])) === 'complete'
  } catch (error) {
    logFailure(deps, cursor.chain, error)
    return false
  } finally {
    invalidateFence(deps, cursor.deploymentId)
  }
}

/** Waits up to `maxMs` for the searches that `refreshScan` has started for these cursors. */
export async function awaitRefresh(deps: RuntimeDeps, cursors: readonly Cursor[], maxMs: number): Promise<void> {
  const running = cursors.flatMap(({ deploymentId, chain }) => refreshes(deps).get(`${deploymentId}/${chain}`)?.done ?? [])
  if (running.length > 0) await waitAtMost(deps.clock, maxMs, Promise.all(running))
}

/** Starts the loop that raises a deployment’s fence when its chain shows an unknown call. */
export function startCallScan(deps: RuntimeDeps): PollLoop {
  const onError = (message: string) => deps.log(`Searching for unknown calls: ${message}`)
  return startPollLoop({ clock: deps.clock, onError, retryMs: INTERVAL_MS }, async ({ signal }) => {
    await untilAborted(signal, scanCalls(deps, signal))
    return INTERVAL_MS
  })
}
