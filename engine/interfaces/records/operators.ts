import type { Hex } from 'viem'
import type { ChainFinality } from '../../../bricks/kit/chains/chain-finality'
import type { EnclaveClaim } from '../../protocol/enclave/claim'

/** The version and capabilities that a node reports. It names secrets but never holds their values, and nothing verifies it. */
export interface NodeAbout {
  /** The version of Phat Bricks. */
  program: string
  /** The versions of Node.js and of the time zone data. */
  runtime?: { node: string; tzdata: string }
  /** Brick id → the versions that the node has. */
  bricks: Record<string, number[]>
  /** The chains for which it has an RPC URL. */
  chains: string[]
  /** What “Chain default” means on this node, for each EVM chain that it has surveyed. */
  finality?: Record<string, ChainFinality>
  secrets: { owner: Hex; name: string; hosts: string[] }[]
  /** The owners that its policy admits. */
  owners: Hex[] | 'any'
  /** The chain families that its version supports. */
  families?: string[]
  /** What it can do, such as `in-enclave`. */
  features?: string[]
  /** The Substrate pallets and calls that its policy refuses. */
  refusedCalls?: string[]
  /** Its policy’s daily request limits, for each owner and for all together. */
  requestsPerDay?: number
  totalRequestsPerDay?: number
  /** The private `host:port` addresses that its workflows may reach. */
  allowedHosts?: string[]
  /** The hosts that its policy refuses, with their subdomains. */
  refusedHosts?: string[]
  /** The quote of a node in an enclave. It is stored separately, so a stored operator never has it. */
  enclave?: EnclaveClaim
  /** The key to which owners seal secrets, signed by the node’s address. */
  sealingKey?: { publicKey: Hex; signature: Hex }
}

/** An operator whose node may connect to this installation. */
export interface OperatorRecord {
  address: Hex
  name: string
  /** `added`: by an admin. `pool`: it has a bond in the open pool. */
  source: 'added' | 'pool'
  /** When its node last polled, in Unix ms. Null if it never has. */
  seenMs: number | null
  about: NodeAbout | null
  /** When an admin banned its node, in Unix ms. Null or absent if it is not banned. */
  bannedMs?: number | null
}

/** An operator’s row. */
export interface StoredOperator extends OperatorRecord {
  /** When its node first polled, in Unix ms. Uptime counts from then. */
  firstSeenMs: number | null
}

/** Why a node does not keep a deployment, or why a deployment could not be recovered. */
export interface CopyProblem {
  code: string
  message: string
  remedy: string
}

/** The open pool as it was last read from its chain. */
export interface PoolSnapshot {
  chain: string
  address: Hex
  bondWei: bigint
  /** The addresses that have a bond, and have neither left nor been slashed. */
  members: ReadonlySet<Hex>
}

/** The open pool of operators. */
export interface OpenPool {
  /** The pool that the installation is configured with, or null. */
  location: Pick<PoolSnapshot, 'chain' | 'address'> | null
  /** Returns a recent snapshot, or the last one while the chain is down. Null if there is no pool, or it could never be read. */
  read(): Promise<PoolSnapshot | null>
}
