import type { Host } from '../../../bricks/kit'
import type { Bundle } from '../../bundle/bundle'
import type { Catalogue } from '../../compile/resolve'
import type { FaultPlan } from '../../network/faults'
import type { WorkerFaults } from '../../network/worker-faults'
import type { Chain, ChainId, Clock, Http, HttpCache, Journal, RecoverSigner, Vault } from '../../world'

/** What worker code can reach. One process acts as many workers; each call says as which. */
export interface MemberWorld {
  vault: Pick<Vault, 'gaps' | 'instance' | 'rosterSeed' | 'rosterSize' | 'registrars' | 'worker' | 'secrets'>
  http: Http
  mail: Host['mail']
  /** Replies that bricks allow to be seen again; without it they are always asked for anew. */
  cache?: HttpCache
  chains: ReadonlyMap<ChainId, Chain>
  /** The chain whose blocks give epochs their randomness. */
  homeChain: ChainId
  clock: Clock
  journal: Journal
  recover: RecoverSigner
  /** The bricks that a bundle runs. */
  bricksOf(bundle: Bundle): Promise<Catalogue>
  /** Which members of each committee misbehave; read by their own code alone. */
  faults: FaultPlan
  lagMs?: number
  /** Which part of all workers misbehaves, where a variable says so instead of the operator’s setting. */
  workerFaults?: WorkerFaults
}
