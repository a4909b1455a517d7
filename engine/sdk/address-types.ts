// The public types of `confirmAddress`. Like those in source-types.ts, they repeat the engine’s choices.
import type { Graph, Json, WorkflowSource } from './graph'
import type { RunOptions } from './options'
import type { Failure } from './results'

/** What you have decided about an address. */
export interface AddressChoices {
  /** Builds a new feed as the editor’s guide does: a market price is read every minute, and written when it moves. */
  recipe?: boolean | undefined
  /** What the workflow gives, such as `TKN/USD`. Defaults to the pair of its Sources brick, or else to the token in USD. */
  pair?: string | undefined
  /** The sources to use instead of the proposed ones, each by the `select` of its candidate: an address, or an exchange’s id. */
  select?: string[] | undefined
  /** The name of a single selected source. */
  name?: string | undefined
  /** Compares rates and market prices apart, and uses the lower result. */
  lowerOfBoth?: boolean | undefined
  /** For a pool: the address of the token to price. */
  token?: string | undefined
  /** The currency of a rate, or the one that a pool’s other token counts as. */
  quote?: string | undefined
  /** For a rate that is not recognised: its view function such as `getRate()`, its argument, and the decimals of its result. */
  call?: string | undefined
  argument?: string | undefined
  decimals?: number | undefined
  /** For pools: the least amount of the other token that it must take to move the price by 2 %. */
  minDepth?: string | undefined
  windowMs?: number | undefined
  /** For rates: how far they may rise at once, and in a year, in percent. */
  margin?: string | undefined
  yearlyGrowth?: string | undefined
  /** For exchanges and feeds. */
  maxAgeMs?: number | undefined
  /** For a feed on a rollup: the address of the sequencer uptime feed. */
  sequencer?: string | undefined
}

/** The options of `confirmAddress`. Those of a run say where the replies of the chain and the exchanges come from. */
export interface ConfirmAddressOptions extends Pick<RunOptions, 'replies' | 'recording' | 'sample' | 'live' | 'rpcUrls' | 'nowMs'> {
  /** The workflow whose Sources brick gets the sources. Without one, the result is a new feed, which runs every hour unless you choose `recipe`. */
  workflow?: WorkflowSource
  /** The id of that brick, if there are several. */
  node?: string
}

/** A source that was found. `price` is in the pair’s quote, or null if its own currency has no known price. */
interface Candidate {
  select: string
  title: string
  /** Its price, and what it costs to move it. */
  summary: string
  price: string | null
  warnings: string[]
  isSelected: boolean
}

/** The result of `confirmAddress`. It has a workflow only if nothing is open. */
export type ConfirmAddressResult =
  | {
      ok: true
      /** The workflow with the selected sources, and a Price oracle for each other currency. Store it, and do not confirm on every build. */
      workflow: Graph
      /** The pair and the selected entries alone, for `bricks.sources.v3`. */
      settings: { pair: string; sources: Json[] }
      candidates: Candidate[]
      /** What the address is, what is assumed, and what the guards do, in sentences. */
      summary: string[]
      /** What you should check, although it does not prevent confirming. */
      doubts: string[]
      /** What a new feed of a market price risks without the choice `recipe`. */
      warnings?: string[]
    }
  | {
      ok: false
      candidates: Candidate[]
      /** To answer a question, add the choices of one of its options to yours, or set `choice` yourself. */
      questions: { choice: keyof AddressChoices; text: string; options: { label: string; choices: AddressChoices }[] }[]
      /** Why the chain could not be read, or the address cannot be used. */
      reason?: Failure
    }
