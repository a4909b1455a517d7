import type { Hex } from 'viem'
import type { Catalogue } from '../compile/resolve'
import type { Chain, ChainId, Clock, Gap, RecoverSigner, RetentionRule, RunWatcher, Signer, Store, Workers } from '../world'

/** How long the coordinator waits. */
export interface Timeouts {
  /** From the committee’s readiness until observations are judged as they are, ms. */
  observeMs: number
  /** After a quorum agrees, for the rest to answer, ms. */
  graceMs: number
  /** What members get at the least to sign, ms; else as long as the report is good. */
  attestMs: number
  /** Before an effect that failed is tried by the next member, ms; doubles each time, up to a minute. */
  effectMs: number
  /** Blocks without inclusion after which a fee is raised. */
  bumpAfterBlocks: number
}

/** Waiting times of an installation, unless told otherwise. */
export const defaultTimeouts: Timeouts = { observeMs: 5_000, graceMs: 400, attestMs: 20_000, effectMs: 1_000, bumpAfterBlocks: 8 }

/** `processor`: its threads have all they can do. `turns`: requests queue up before a host’s limit. */
export type Overload = 'processor' | 'turns'

/** What the coordinator can reach. It may choose, delay and drop; it holds no worker’s key. */
export interface RuntimeWorld {
  store: Store
  workers: Workers
  chains: ReadonlyMap<ChainId, Chain>
  /** The chain whose blocks give epochs their randomness. */
  homeChain: ChainId
  clock: Clock
  /** Vouch for a deployment’s first signer set. */
  registrars: readonly Signer[]
  recover: RecoverSigner
  catalogue: Catalogue
  roster: { seed: string; size: number }
  /** What restores made the database forget, oldest first. */
  gaps?: readonly Gap[] | undefined
  timeouts: Timeouts
  /** How long runs stay whole, where a variable says so instead of the operator’s setting. */
  retention?: RetentionRule | undefined
  /** How many runs may be under way before the schedule holds others back; 500 when absent. */
  runsAtOnce?: number | undefined
  /** What runs wait for in this process, where it is not their sources. */
  overload?(): Overload | undefined
  /** When this process sent each transaction that is not known to be mined, by `performance.now()`. */
  sent: Map<Hex, number>
  /** Has this process’s watcher of a chain look at once. */
  kick(chain: ChainId): void
  /** One line for the operator. */
  log(message: string, about?: { run?: string; deployment?: string; chain?: string }): void
  watcher?: RunWatcher
}

/** A target’s chain. @throws when this installation does not have it, which deploying refuses. */
export function chainOf({ chains }: Pick<RuntimeWorld, 'chains'>, id: ChainId): Chain {
  const chain = chains.get(id)
  if (!chain) throw new Error(`This installation has no chain ${id}.`)
  return chain
}
