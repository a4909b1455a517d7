import type { Host } from '../../../bricks/kit'
import type { Bundle } from '../../bundle/bundle'
import type { Catalogue } from '../../compile/resolve'
import type { FaultPlan } from '../../network/faults'
import type { WorkerFaults } from '../../network/worker-faults'
import type { Chain, ChainId, Clock, Http, HttpCache, Journal, RecoverSigner, Vault } from '../../world'

/** The dependencies of worker code. One process acts as many workers, and each task names the worker that it is for. */
export interface MemberWorld {
  vault: Pick<Vault, 'gaps' | 'instance' | 'rosterSeed' | 'rosterSize' | 'registrars' | 'worker' | 'secrets'>
  http: Http
  mail: Host['mail']
  /** Caches the HTTP responses that bricks mark as reusable. Without it, every request is sent. */
  cache?: HttpCache
  chains: ReadonlyMap<ChainId, Chain>
  /** The chain whose blocks provide each epoch’s randomness. */
  homeChain: ChainId
  clock: Clock
  journal: Journal
  recover: RecoverSigner
  /** Returns the brick definitions that a bundle uses. */
  bricksOf(bundle: Bundle): Promise<Catalogue>
  /** Fault injection: how many members of each committee misbehave, and how. Only member code reads it. */
  faults: FaultPlan
  lagMs?: number
  /** Fault injection: the share of all workers that misbehaves, if an environment variable overrides the operator’s setting. */
  workerFaults?: WorkerFaults
}
