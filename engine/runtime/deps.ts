import type { Hex } from 'viem'
import type { Store } from '../adapters/prisma/store'
import type {
  Chain,
  ChainId,
  Clock,
  Nodes,
  RecoverSigner,
  RestoreGap,
  RetentionRule,
  RunWatcher,
  Signer,
  SubstrateChain,
  Workers,
} from '../interfaces'
import type { VerifyQuote } from '../protocol/enclave/check-enclave'
import type { BlockTag, LaggingNode } from '../protocol/health/nodes-behind'
import type { Catalogue } from '../workflow/compile/resolve'

/** The coordinator’s timeouts and retry delays. */
export interface Timeouts {
  /** The time that members get to observe, in ms, before a run that has no agreement falls back on its final deadline (`observationDeadline`). */
  observeMs: number
  /** How long to wait for the remaining members once a quorum has responded, in ms. */
  graceMs: number
  /** The minimum time that members get to attest, in ms. They get longer if the report is valid for longer. */
  attestMs: number
  /** The delay before the next member retries a failed effect, in ms. It doubles with each attempt, up to 15 minutes. */
  effectMs: number
  /** The number of blocks that a transaction may stay unmined before its fee is raised. */
  bumpAfterBlocks: number
}

/** The timeouts that an installation uses unless they are overridden. */
export const defaultTimeouts: Timeouts = { observeMs: 5_000, graceMs: 400, attestMs: 20_000, effectMs: 1_000, bumpAfterBlocks: 8 }

/** Why a process is overloaded. `processor`: its threads are saturated. `turns`: outgoing requests are queued at a host’s rate limit. */
export type Overload = 'processor' | 'turns'

/**
 * The dependencies of the runtime, injected so that tests can replace them. The coordinator holds no worker’s key, so it can select, delay
 * or drop the workers’ messages but cannot forge them.
 */
export interface RuntimeDeps {
  store: Store
  workers: Workers
  /** The nodes of named operators. */
  nodes: Nodes
  chains: ReadonlyMap<ChainId, Chain>
  /** The Substrate chains, including those that are only read. */
  substrateChains: ReadonlyMap<ChainId, SubstrateChain>
  /** The relayer’s key on Substrate chains, where it funds the members and the deployments’ accounts. */
  substrateRelayer: Signer
  /** The chain whose blocks provide each epoch’s randomness. */
  homeChain: ChainId
  clock: Clock
  /** The keys that sign a deployment’s first signer set. */
  registrars: readonly Signer[]
  recover: RecoverSigner
  /** Loads the verifier of enclaves’ quotes, which only terms with an enclave policy need. */
  loadQuoteVerifier(): Promise<VerifyQuote>
  catalogue: Catalogue
  roster: { seed: string; size: number }
  /** The periods whose data was lost by restoring the database from a backup, oldest first. */
  gaps?: readonly RestoreGap[] | undefined
  timeouts: Timeouts
  /** The retention rule for runs, if an environment variable overrides the admin’s setting. */
  retention?: RetentionRule | undefined
  /** The maximum number of concurrent runs, above which the scheduler delays due runs. The default is 500. */
  runsAtOnce?: number | undefined
  /** The limit of requests per second to one host, from which the scheduler derives its jitter. The default is 100. */
  hostRate?: number | undefined
  /** Returns why this process is overloaded, or undefined if it is not. */
  overload?(): Overload | undefined
  /** When this process last broadcast each pending transaction, by hash, in monotonic ms. */
  sent: Map<Hex, number>
  /** Makes this process’s transaction monitor poll a chain immediately. */
  kick(chain: ChainId): void
  /** Returns a chain’s RPC nodes that are behind at a tag, none if it has a good node, and undefined if no node responds. */
  findBehind?(chain: string, tag: BlockTag): Promise<LaggingNode[] | undefined>
  /** Writes one line to the engine’s log. */
  log(message: string, about?: { run?: string; deployment?: string; chain?: string }): void
  watcher?: RunWatcher
}

/** Returns the chain with this id. @throws if the installation has no such chain. Deploying to an unknown chain is refused earlier. */
export function chainOf({ chains }: Pick<RuntimeDeps, 'chains'>, id: ChainId): Chain {
  const chain = chains.get(id)
  if (!chain) throw new Error(`This installation has no chain ${id}.`)
  return chain
}
