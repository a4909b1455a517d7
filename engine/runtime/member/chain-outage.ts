import { Fault } from '../../../bricks/kit'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { headFailures } from '../../protocol/agree/common-cause'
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
const probes = createLruCachePerDeps<Promise<Fault | undefined>>(100)

type ProbeDeps = Pick<MemberDeps, 'http' | 'clock'>

/**
 * Throws if the head has no value because a chain is down. A signed observation is final, so signing this one would lose the run. No value
 * leaves the member, so the retry gives the coordinator nothing to choose from. `key` identifies the run and the member. The
 * `optional` values are not waited for if the member has another value.
 * @throws {Fault} `chain_unreachable`, which is retryable.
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
 * @throws {Fault} `chain_unreachable`, which is retryable.
 */
export async function checkAwaitedChain(key: string, deps: ProbeDeps): Promise<void> {
  const chain = awaitedChains(deps).get(key)
  if (chain === undefined) return
  const fault = await probe(chain, deps)
  if (fault) throw fault
  awaitedChains(deps).delete(key)
}

/** Requests a chain’s newest block. Resolves with a fault if no node responds. Concurrent callers share one request. */
function probe(chain: string, deps: ProbeDeps): Promise<Fault | undefined> {
  const forget = () => probes(deps).delete(chain)
  return probes(deps).once(chain, async () => {
    const request = { chain, method: PROBE_METHODS[familyOf(chain)], params: [], timeoutMs: PROBE_TIMEOUT_MS, maxBytes: 4_096 }
    const failure = await chainOverHttp(deps.http)
      .request(request)
      .then(() => undefined, Fault.from)
    if (!failure || !NO_RESPONSE_CODES.includes(failure.code)) return void forget()
    void deps.clock.sleep(REUSE_FAILURE_MS).then(forget)
    const remedy =
      failure.code === 'chain_unreachable' ? failure.remedy : 'Check that the chain’s RPC node is running, or add another RPC URL.'
    return new Fault('chain_unreachable', failure.message, { remedy, retry: true })
  })
}
