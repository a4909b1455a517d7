import { type Address, formatUnits, type Hex, parseAbi, zeroAddress } from 'viem'
import { formatDuration } from '../../../../bricks/kit'
import type { Approval } from './jobs'

/** The functions of Safe 1.3.0 and later that are read or called. */
export const safeAbi = parseAbi([
  'function enableModule(address module)',
  'function isModuleEnabled(address module) view returns (bool)',
  'function isOwner(address owner) view returns (bool)',
  'function getStorageAt(uint256 offset, uint256 length) view returns (bytes)',
])

/** What the chain says about one job. Addresses are in lower case. */
export interface GrantState {
  isSafe: boolean
  module: 'present' | 'absent' | 'foreign'
  isEnabled: boolean
  isFallbackHandler: boolean
  /** Null unless the job is granted. */
  forwarder: Address | null
  /** The last rules that were granted, or null if there never were any. */
  rulesHash: Hex | null
  keysUsed: bigint
  /** For the coin, and for each token of any version of the job. */
  allowances: { asset: Address; limit: bigint; periodS: number }[]
}

/** An asset of a job. `balance` is null if it is not an ERC-20 token, and `decimals` if it does not state them. */
export interface AssetFacts {
  asset: Address
  symbol: string | null
  decimals: number | null
  balance: bigint | null
}

/** What the chain says about a Safe’s funds, and about the ways in which they could leave it without the module’s limits. */
export interface SafeFacts {
  assets: AssetFacts[]
  /** Those that are not zero, to the job’s targets, its spenders and the forwarder. */
  approvals: (Approval & { amount: bigint })[]
  /** Whether the forwarder is an owner or a module of the Safe. */
  isForwarderPrivileged: boolean
  targets: { address: Address; hasCode: boolean; isModule: boolean }[]
}

/**
 * Who can sign for the forwarder on a chain. `own`: only the version’s committee. `earlier`: one that it replaces. `foreign`: one that the
 * installation does not know. `founders`: none is registered yet, and founders who are not the operators could register any.
 */
export type CommitteeState = 'own' | 'earlier' | 'foreign' | 'founders'

/** Everything that is read about one job. */
export type JobFacts = GrantState & SafeFacts & { committee: CommitteeState }

/** The files for Safe’s Transaction Builder. */
export type GrantFileKind = 'setup' | 'move' | 'revoke' | 'approvals'

/** One of those files, with its JSON. */
export interface GrantFile {
  kind: GrantFileKind
  name: string
  text: string
}

/** A difference between what a Safe permits and what a workflow needs. */
export interface GrantFinding {
  code: string
  /** Identifies the finding within its job, whatever amounts its message has. */
  key: string
  message: string
  remedy: string
  /** The file that resolves it. */
  file?: GrantFileKind
  /** Whether the workflow’s calls cannot be made. */
  blocks?: true
}

/** Formats base units with the token’s own decimals if they are known, because a wrong setting would understate the amount. */
export function formatAsset(
  amount: bigint,
  { asset, decimals }: { asset: Address; decimals?: number },
  assets: readonly AssetFacts[],
): string {
  const known = assets.find((one) => one.asset === asset)
  const scale = known?.decimals ?? decimals
  if (scale === undefined) return `${amount} base units of ${nameAsset(asset, assets)}`
  return `${formatUnits(amount, scale)} ${known?.symbol ?? `of ${nameAsset(asset, assets)}`}`
}

export const nameAsset = (asset: Address, assets: readonly AssetFacts[]): string =>
  assets.find((one) => one.asset === asset)?.symbol ?? (asset === zeroAddress ? 'the chain’s coin' : `the token ${asset}`)

const PERIODS: Readonly<Record<number, string>> = { 3600: 'hour', 86400: 'day', 604800: 'week', 2592000: '30 days' }

export const formatPeriod = (periodS: number): string =>
  periodS === 0 ? 'in total' : `every ${PERIODS[periodS] ?? formatDuration(periodS * 1000)}`
