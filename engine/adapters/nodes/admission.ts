import type { Hex } from 'viem'
import type { Clock, OpenPool } from '../../interfaces'
import type { Store } from '../prisma/store'
import { coalesce } from './notifications'
import { bannedNode, unknownNode } from './refusals'

/** How long the admission decision for a stored operator is cached. */
const FRESH_MS = 10_000
/** Until this age an admission is still used while it is refreshed in the background. */
const STALE_MS = 60_000

/** The dependencies of {@link createAdmission}. */
export interface AdmissionDeps {
  store: Pick<Store, 'operatorSources' | 'saveOperator' | 'operatorDeployments'>
  clock: Clock
  pool: OpenPool
}

/**
 * Decides whose node may connect: an added operator, a member of the pool, or a former member that a live deployment still needs.
 *
 * Any signature recovers to some address, so unknown addresses cost nothing to make. They are therefore checked against whole lists, which
 * are shared between requests, and never cause a query or an RPC request of their own.
 */
export function createAdmission({ store, clock, pool }: AdmissionDeps) {
  const loadSources = coalesce(() => store.operatorSources())
  const decisions = new Map<Hex, { atMs: number; isAdmitted: boolean }>()
  const pendingDecisions = new Map<Hex, Promise<boolean>>()

  async function isStillAdmitted(address: Hex): Promise<boolean> {
    const members = await pool.read()
    // An outage of the pool’s chain must not disconnect its members.
    if (members ? members.members.has(address) : pool.location !== null) return true
    const [first] = await store.operatorDeployments(address, 1)
    return first?.isLive ?? false
  }

  async function decide(address: Hex): Promise<boolean> {
    const source = (await loadSources()).get(address)
    if (source === 'banned') {
      decisions.delete(address)
      throw bannedNode(address)
    }
    if (!source) {
      decisions.delete(address)
      if (!(await pool.read())?.members.has(address)) throw unknownNode(address)
      await store.saveOperator({ address, name: poolNameOf(address), source: 'pool' }, clock.nowMs())
    }
    const isAdmitted = source !== 'pool' || (await isStillAdmitted(address))
    decisions.set(address, { atMs: clock.monotonicMs(), isAdmitted })
    return isAdmitted
  }

  function decideOnce(address: Hex): Promise<boolean> {
    const decision = pendingDecisions.get(address) ?? decide(address).finally(() => pendingDecisions.delete(address))
    pendingDecisions.set(address, decision)
    return decision
  }

  async function isAdmitted(address: Hex): Promise<boolean> {
    const cached = decisions.get(address)
    if (!cached) return decideOnce(address)
    const ageMs = clock.monotonicMs() - cached.atMs
    if (ageMs < FRESH_MS) return cached.isAdmitted
    if (!cached.isAdmitted || ageMs >= STALE_MS) return decideOnce(address)
    // A connected node does not wait for the pool’s chain. If the refresh keeps failing, a request reports that once the decision is stale.
    decideOnce(address).catch(() => {})
    return true
  }

  return {
    /** @throws {Fault} `node_unknown`. */
    async admit(address: Hex): Promise<void> {
      if (!(await isAdmitted(address))) throw unknownNode(address, 'is no longer in the pool, and no deployment needs it')
    },
    forget: (address: Hex): void => void decisions.delete(address),
  }
}

const poolNameOf = (address: Hex): string => `Pool ${address.slice(2, 10)}`
