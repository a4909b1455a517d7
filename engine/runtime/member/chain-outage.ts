import { Fault, type HttpRequest } from '../../../bricks/kit'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { headFailures } from '../../protocol/agree/common-cause'
import { NODE_BEHIND_REMEDY } from '../../protocol/health/nodes-behind'
import { chainOfUrl, chainOverHttp } from '../../protocol/observe/chain-reads'
import type { Observed } from '../../protocol/observe/observe'
import type { Bundle } from '../../workflow/bundle/bundle'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { MemberDeps } from './deps'

const NO_RESPONSE_CODES = ['chain_unreachable', 'http_timeout']
const PROBE_METHODS = { evm: 'eth_blockNumber', substrate: 'chain_getFinalizedHead' }
const PROBE_TIMEOUT_MS = 5_000
/** A failed probe is reused for this long, so that all waiting runs together send a struggling node about one request a second. */
const REUSE_FAILURE_MS = 1_000

/** The chain that each member of a run is waiting for. */
const awaitedChains = createLruCachePerDeps<string>(10_000)
/** The request for which a member found every node behind. */
const awaitedReads = createLruCachePerDeps<Pick<HttpRequest, 'url' | 'body'>>(10_000)
const probes = createLruCachePerDeps<Promise<Fault | undefined>>(100)

type ProbeDeps = Pick<MemberDeps, 'http' | 'clock'>

/**
 * Throws if the head has no value because a chain is down or behind. A signed observation is final, so signing this one would lose the run. No value
 * leaves the member, so the retry gives the coordinator nothing to choose from. `key` identifies the run and the member. The
 * `optional` values are not waited for if the member has another value.
 * @throws {Fault} `chain_unreachable` or `node_behind`, which are retryable.
 */
export async function deferIfChainIsDown(
  key: string,
  bundle: Bundle,
  observed: Observed,
  deps: ProbeDeps,
  optional: ReadonlyMap<string, unknown> = new Map(),
): Promise<void> {
  const hasValue = Object.keys(observed.body.values).length > 0
  const failures = headFailures(bundle.content.plan.steps, observed.traces, (id) => !hasValue || !optional.has(id))
  const behind = observed.exchanges.findLast(({ fault }) => fault?.code === 'node_behind')
  // No probe decides this, because the next request may reach another backend of the same URL.
  if (behind?.fault && failures.some(({ fault }) => fault.code === 'node_behind')) {
    awaitedReads(deps).set(key, { url: behind.request.url, body: behind.request.body ?? '' })
    throw new Fault('node_behind', behind.fault.message, { remedy: NODE_BEHIND_REMEDY, retry: true })
  }
  if (!failures.some(({ fault }) => NO_RESPONSE_CODES.includes(fault.code))) return
  const unanswered = observed.exchanges.filter(({ fault }) => fault && NO_RESPONSE_CODES.includes(fault.code))
  for (const chain of new Set(unanswered.flatMap(({ request }) => chainOfUrl(request.url) ?? []))) {
    // A node that responds to the probe is up. The request itself was too heavy for it then, and waiting would not help.
    const fault = await probe(chain, deps)
    if (!fault) continue
    awaitedChains(deps).set(key, chain)
    throw fault
  }
}

/**
 * Throws while the chain for which this member deferred its observation is still down, so that a retry does not call the other sources.
 * @throws {Fault} `chain_unreachable` or `node_behind`, which are retryable.
 */
export async function checkAwaitedChain(key: string, deps: ProbeDeps): Promise<void> {
  const read = awaitedReads(deps).get(key)
  const stillBehind = read && (await repeatRead(read, deps))
  if (stillBehind) throw stillBehind
  awaitedReads(deps).delete(key)
  const chain = awaitedChains(deps).get(key)
  if (chain === undefined) return
  const fault = await probe(chain, deps)
  if (fault) throw fault
  awaitedChains(deps).delete(key)
}

/** Lets concurrent callers share one probe, and reuses its failure for a moment. */
function shareProbe(key: string, deps: ProbeDeps, send: () => Promise<Fault | undefined>): Promise<Fault | undefined> {
  const forget = () => probes(deps).delete(key)
  return probes(deps).once(key, async () => {
    const fault = await send()
    if (fault) void deps.clock.sleep(REUSE_FAILURE_MS).then(forget)
    else forget()
    return fault
  })
}

/** Resolves with a fault if the nodes are still behind. */
const repeatRead = ({ url, body = '' }: Pick<HttpRequest, 'url' | 'body'>, deps: ProbeDeps) =>
  shareProbe(`${url} ${body}`, deps, async () => {
    const request = { method: 'POST', url, headers: {}, body, timeoutMs: PROBE_TIMEOUT_MS, maxBytes: 32_768 } as const
    const failure = await deps.http.request(request).then(() => undefined, Fault.from)
    return failure?.code === 'node_behind' ? failure : undefined
  })

/** Requests a chain’s newest block. Resolves with a fault if no node responds. */
function probe(chain: string, deps: ProbeDeps): Promise<Fault | undefined> {
  return shareProbe(chain, deps, async () => {
    const request = { chain, method: PROBE_METHODS[familyOf(chain)], params: [], timeoutMs: PROBE_TIMEOUT_MS, maxBytes: 4_096 }
    const failure = await chainOverHttp(deps.http)
      .request(request)
      .then(() => undefined, Fault.from)
    if (failure?.code === 'node_behind') return failure
    if (!failure || !NO_RESPONSE_CODES.includes(failure.code)) return undefined
    const remedy =
      failure.code === 'chain_unreachable' ? failure.remedy : 'Check that the chain’s RPC node is running, or add another RPC URL.'
    return new Fault('chain_unreachable', failure.message, { remedy, retry: true })
  })
}
