import type { PortRef } from '../../../workflow/graph/graph'
import type { DraftedSource } from '../../draft'
import type { KnownSources } from '../../draft-sources'
import type { Sketch } from '../../sketch'
import type { Interview } from '../ask/interview'
import type { Reading } from '../read/reading'

/** The context shared by the functions that build a workflow’s shape. */
export interface Drafting {
  interview: Interview
  reading: Reading
  /** The text that the positions of the tokens refer to. */
  sentence: string
  sketch: Sketch
  known: KnownSources | undefined
  /** Collects the URL sources for the draft. */
  sources: DraftedSource[]
  /** The address of the local chain’s Sample receiver, if the installation has one. */
  sampleReceiver?: string | undefined
  /** Set if the workflow is a feed of a market price, whose recipe decides what the sentence leaves open. */
  followsRecipe?: boolean | undefined
}

/** When the workflow acts. Without any of these fields, it acts at every run. */
export interface Condition {
  above?: string | undefined
  below?: string | undefined
  /** The thresholds at which an equal value also counts, as in “at least 5”. */
  includes?: { above: boolean; below: boolean }
  /** `way` is `moves`, `rises` or `falls`. `size` is in percent, or in the value’s own unit if `isAmount`. A strict move must exceed it. */
  move?: { way: string; size: string; isAmount: boolean; isStrict: boolean }
}

/** A value that is watched. */
export interface Subject {
  name: string
  /** The unit that follows the value in a message. */
  unit?: string
  /** The currency of a price. */
  quote?: string
  /** Conditions to offer. */
  offers: string[]
  /** The default interval between reads. */
  every: string
  /** Whether the value is only passed on in a certain state, or only once. */
  waits?: boolean
  /** The hysteresis: how far the value must move back from a threshold before it can fire again. Defaults to 0.5 %. */
  margin?(line: string): string
  /** The margin of a threshold that includes zero: the smallest step of the value. */
  step?: string
  /** Adds the bricks that read the subject, and returns the agreed value. */
  draw(run: PortRef, condition: Condition): PortRef
}

/** A path on which a value reaches the actions. */
export interface Branch {
  value: PortRef
  run?: PortRef
  /** The branch’s wording in a message, such as “is above 3000”. */
  eventText?: string
  /** Further values that a message lists, each after its name. */
  details?: Record<string, PortRef>
  /** Whether the message leaves out the value. */
  omitsValue?: true
}

/** The demo market’s address. */
export const DEMO_MARKET = 'https://market.demo.invalid'
