import type { Diagnostic, Fix } from '../../workflow/graph/diagnostic'

/** The ways in which the stress test corrupts a source. `down` is a timeout. */
export type Corruption =
  | 'field missing'
  | 'null'
  | 'empty list'
  | 'item dropped'
  | 'zero'
  | 'negative'
  | '× 3'
  | '× 1000'
  | '÷ 1000'
  | 'weeks old'
  | 'stopped series'
  | 'fill value'
  | 'decimal mark'
  | 'wrong row width'
  | 'total row'
  | 'item on two pages'
  | 'page skipped'
  | 'count below total'
  | 'truncated'
  | 'empty pool'
  | 'one-block swap'
  | 'donation'
  | 'empty vault'
  | 'error body with 200'
  | 'HTML'
  | 'down'

/** A change to the graph that stops a case. */
export interface Guard {
  kind: 'max-age' | 'bound' | 'second-source'
  fix: Fix
}

/** A case that reaches the chain. */
export interface ReachingCase {
  /** The source’s name in a Sources brick, or else its host or chain, followed by its path if several sources share the host. */
  source: string
  corruption: Corruption
  /** The corrupted part of the reply, such as `$.price`. Absent if the whole reply was changed. */
  field?: string
  /** The other source that was down in this case. */
  down?: string
  /** The brick that writes or sends the wrong value. */
  node: string
  value: string
  /** What that brick writes or sends in the clean run, or null if it does nothing there. */
  expected: string | null
  /** Absent if no change that was tried stops this case. */
  guard?: Guard
}

/** What really happens to a price: it falls by 85 %, rises tenfold, or falls by 10 to 20 % depending on the market. */
export type TrueEvent = 'crash' | 'rally' | 'depeg'

/** How one write responds to a true event, after a normal value was written. */
export interface EventResult {
  event: TrueEvent
  /** The sources that show the event, and how many independent providers they have. */
  sources: string[]
  providers: number
  /** The source that was down. */
  lost?: string
  /** The brick that writes. */
  node: string
  /**
   * `followed` is written by the first run, and `late` within `delayMs`. That includes the wait for a run if a market price is read less
   * often than every 5 minutes. `held` waits for a release.
   */
  outcome: 'followed' | 'late' | 'held' | 'missed'
  /** What the chain holds in the end. */
  value: string
  delayMs?: number
  /** The brick that blocks or delays the value, and what to do. Absent if the event is followed. */
  cause?: { node: string; reason: string; remedy: string }
}

/**
 * - `safe`: cases were tried, and none reaches the chain. It says nothing about what `incomplete` left out.
 * - `reached`: at least one case reaches the chain.
 * - `no-sources`: the workflow requests nothing, so there is no reply to corrupt.
 * - `inconclusive`: nothing was found, but the clean run fails, writes nothing or reads no field, or a date cannot be read.
 */
export type StressVerdict = 'safe' | 'reached' | 'no-sources' | 'inconclusive'

/** The result of a stress test, as plain JSON. `tried` equals `same + refused + reached.length`. */
export interface StressResult {
  verdict: StressVerdict
  /** The verdict in words, including what was not tested. */
  summary: string
  tried: number
  same: number
  refused: number
  reached: ReachingCase[]
  /** True if the workflow has more cases than the limit allows, so that some were left out. */
  limited: boolean
  /** True if some cases, a whole source or the age of its data were not tested, so that `safe` holds only for the rest. `notes` says which. */
  incomplete: boolean
  /** What was not tested, each in a few words. Absent if nothing was left out. */
  untested?: string[]
  /** True if a written value depends on a single source. */
  oneSource: boolean
  /** The providers, contracts and chains that can each move a written value alone. */
  decidingSources: string[]
  /** The true events that were tried. They do not affect `verdict`. */
  events: EventResult[]
  /** What the test could not cover, in full sentences. */
  notes: string[]
  /** Why the verdict is `inconclusive`. */
  reason?: string
  /** The errors of a graph that does not compile. */
  diagnostics?: Diagnostic[]
}
