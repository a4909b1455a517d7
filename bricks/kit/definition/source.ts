import type { Fault } from '../fault'
import type { Schedule } from '../hours/schedule'
import type { Json } from '../json/json'
import type { BlockRead, FinalityLag } from './finality-lag'
import type { TokenAmount } from './token-amount'

/** When a source has a value. */
export interface Availability {
  schedule: Schedule
  /** How much open time it may need for its first value after an opening. */
  warmUpMs: number
  /** Whether it may also wait for a condition. */
  hasCondition: boolean
  /** How long it may wait for the day on which a value takes effect. */
  announcedWaitMs?: number
  /** The same, counting only the sources that are known to publish ahead. Consumers are told this gap. */
  announcedGapMs?: number
}

/** Where a brick gets its value. Two bricks with another `provider` or `path` may be independent sources of one number. */
export interface SourceIdentity {
  /** Who gives the value: a host, a contract, or some exchanges. */
  provider: string | undefined
  /** What the provider is asked: the path of a URL, or a function. */
  path?: string | undefined
  /** What the value is about, such as a coin, if the settings say so. */
  subject?: string | undefined
}

/** One reason why a list of market prices would give no value in a crash. */
export interface CrashStop {
  /** Identifies the reason and its figures, whatever the wording is. */
  key: string
  /** The pair or the name of the price. */
  subject: string
  /** Follows the subject in a sentence, as in “has only pools as sources”. */
  reason: string
  remedy: string
}

/** What a brick reads from the outside. The compiler’s checks, stress tests and source health use it. */
export interface SourceTraits<Config> {
  /** Declared by every brick that can be one of several sources of a number, so that the compiler can warn if they are never compared. */
  identity?(config: Config): SourceIdentity
  /**
   * The data sources that the brick requests, if their URLs give more detail than the hosts in `permissions`. `title` is a source’s display
   * name, `symbol` is the market that it quotes, and `id` identifies it in a setting that lists sources. `read` throws `source_error` if a
   * response is the source’s own error message. `group` marks sources of another value than the main one, such as a second pair.
   */
  endpoints?(config: Config): readonly {
    /** For a contract, its CAIP-10 id. */
    url: string
    /** Set for a contract. */
    chain?: string
    /** For a contract: how many calls a normal run makes. Estimates of requests use it. */
    calls?: number
    title?: string
    symbol?: string
    id?: string
    group?: string | undefined
    /** How many sources of its group are needed, if that differs from `redundancy`. */
    minSources?: number
    /** The currency that the source quotes in. A `group` that starts with it is its conversion rate. */
    quote?: string
    isConfirmed?: boolean
    /** For a source with an `id`: whether the settings leave its value’s age unchecked, and the secrets that its request uses. */
    isUndated?: boolean
    secrets?: readonly string[] | undefined
    read?(body: Json): unknown
  }[]
  /**
   * Set if the brick can go on without some of its endpoints or inputs, with how many it needs if that is known. Such a brick calls `note`
   * with each endpoint’s amount or error code, and with the code for which it rejects an input. Lost sources are found from these notes.
   */
  redundancy?(config: Config): { minSources?: number } | undefined
  /** Set if the brick compares its sources: whether it does so by the price rule. */
  followsPriceRule?(config: Config): boolean
  /** The limits that apply while they are unset. They depend on other settings, so the schema has no default for them. */
  impliedLimits?(config: Config): Readonly<Record<string, string | number>>
  /** For bricks that limit their `value` to a range: the fault that they give if every source reports this amount. A backtest uses it. */
  refuseAmount?(config: Config, amount: string): Fault | undefined
  /**
   * For sources that at times have no value by design. If such a brick succeeds without outputs, workers agree that the value is idle, and
   * what depends on it is skipped. Adding it to a brick changes results, and so needs a migration.
   */
  availability?(config: Config): Availability | undefined
  /** For sources that parse their reply as JSON under this config: the setting and value with which they give the text unparsed. */
  plainTextSetting?(config: Config): { path: string; value: string } | undefined
  /** For how long a worker may reuse its own response instead of requesting it again. Estimates of requests use it. */
  cacheMs?(config: Config): number | undefined
  /** How far back one run searches for events, or undefined if it does not search. Runs spaced further apart would miss events. */
  lookbackWindow?(config: Config): { forMs: number; path: string } | undefined
  /** For bricks that read a chain: how far their block is behind the head. A faster schedule reads the same state several times. */
  finalityLag?(config: Config): FinalityLag | undefined
  /** For bricks that read a chain: which block they read, or undefined if it is always the same one. The deploy sheet shows its age. */
  blockRead?(config: Config): BlockRead | undefined
  /** For sources whose value is an average over time: how long it takes to follow a move. The deploy sheet adds that to the reaction time. */
  averagingLagMs?(config: Config): number | undefined
  /** Sentences for the deploy sheet that say how far an attacker can move the value. */
  bounds?(config: Config, nowMs: number): string[]
  /**
   * Why the brick would give no value in a crash, or undefined if its value is no market price. The deploy sheet and a consumer’s check
   * warn of each reason. The stress test and that check also count the schedule’s delay for every market price.
   */
  crashStops?(config: Config): CrashStop[] | undefined
  /** For a trigger whose events need a proof: how long after an event its proof is usually published. */
  proofDelayMs?: number
  /** Whether the brick reads its chain as of the trigger’s time, however long the run has waited, unless its input `at` gives another. */
  readsAtTrigger?(config: Config): boolean
  /** The token amounts that the brick reads from a contract. `settings` are the raw settings in the graph, without defaults. */
  tokenAmounts?(config: Config, settings: Readonly<Record<string, unknown>>): readonly TokenAmount[]
}
