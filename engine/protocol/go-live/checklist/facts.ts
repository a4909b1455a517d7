import type { Safeguards } from '../../health/safeguards'
import type { Funds } from '../../settle/funding'
import type { ConsumedFeed } from '../consumers/check-consumer'
import type { Consumer } from '../consumers/consumer'
import type { ChecklistFinding } from './items'

/** A chain that a deployment writes to, other than the installation’s own. */
export interface ChecklistChain {
  id: string
  name: string
  /** The controller of each feed, group, router or account. `unsupported` is a first-generation feed, and `owner` the owner’s key beside approvers. */
  controllers: readonly ('set' | 'none' | 'unsupported' | 'throwaway' | 'owner' | 'unknown')[]
  /** Null if the balance is unknown. */
  gas: Pick<Funds, 'address' | 'daysLeft' | 'isLow' | 'isKnown' | 'hasRate' | 'howToFund'> | null
  /** The daily budgets that apply to the deployment. */
  budgets: bigint[]
}

/** The chains with only the facts that one check needs, so that Go live can use that check before a deployment exists. */
export type ChainFacts<Fact extends keyof ChecklistChain> = { chains: readonly Pick<ChecklistChain, 'id' | 'name' | Fact>[] }

/** The providers and chains that can move a written value alone, and those that have not been tried. */
interface SourceTrialFacts {
  deciding: string[]
  untried: string[]
  state: 'no-run' | 'no-recording' | 'running' | 'tried' | 'failed'
  /** The error code of a failed trial. */
  code?: string
}

/** What some providers of a trial are: contracts in a list of sources, or the sources of a quote currency’s price. */
export interface SourceRoles {
  contracts: { provider: string; chain: string; kind: 'pool' | 'rate' | 'feed'; isVault: boolean }[]
  quotes: { pair: string; providers: string[] }[]
}

/** Everything that a deployment’s checklist depends on. Times are Unix ms. */
export interface ChecklistFacts extends Safeguards {
  nowMs: number
  /** When the running version was deployed. */
  versionMs: number
  /** `isThrowaway` is null if it was never recorded. */
  owner: { key: string; isThrowaway: boolean | null }
  chains: ChecklistChain[]
  /** The feeds on those of `chains` that are EVM chains. */
  feeds?: ConsumedFeed[]
  /** Absent until someone says what reads the feeds. */
  consumer?: Consumer | undefined
  /** The findings about what Safes have granted. Absent if no job is in use or left over. */
  safeFindings?: ChecklistFinding[] | undefined
  /** The steps that pay a list which is not confirmed with their settings. */
  unconfirmedLists?: string[]
  /** `unguarded` names the sources of numbers whose age and range nothing checks. */
  sources: {
    count: number
    lost: number
    unguarded: string[]
    isDemo: boolean
    trial: SourceTrialFacts
    trustsGateway: boolean
    roles?: SourceRoles
    chainNames?: Record<string, string>
  }
  /** Null for simulated workers. `pendingChains` are not known to have the operators as their signers. */
  operators: {
    count: number
    offline: string[]
    pendingChains: string[]
    hasCopies: boolean
    /** What is missing only because the version is new. */
    underWay?: { chains: string[]; copies: boolean }
  } | null
  approvers: { count: number; threshold: number; unconfirmed: string[] } | null
  /** `sentMs` is when the channel was seen to accept a message, and `problem` why one is undelivered. */
  channel: { updatedMs: number; sentMs: number | null; problem: string | null } | null
}
