import type { Judgement, PortValues } from '../../../bricks/kit'
import type { Observation, SettledRead } from '../observe/observation'
import type { DueRows, OtherRows } from './due-rows'

/** An optional value that has no quorum, and why. No signature covers the texts. */
export interface Absence {
  /** The agree brick. */
  node: string
  /** The number of members whose values agree. */
  got: number
  /** The writes and effects that are skipped without the value. */
  blocks: string[]
  message: string
  remedy: string
}

/** A value that is missing by design, because its sources are closed or waiting. Unlike an absence, it is no failure. */
export type IdleValue = Omit<Absence, 'remedy'>

/** The value computed from one set of observations, and how each member was judged. */
export interface Agreement {
  run: string
  /** The set: observations of distinct members in ascending order of address. */
  set: Observation[]
  /** Hash of the set’s observation hashes, in order. */
  setHash: `0x${string}`
  /** Median `observedAtMs` of the set, or of its inliers if the set spans an outage. */
  nowMs: number
  /** Agree brick → its outputs. */
  values: Record<string, PortValues>
  /** Set if some values are a single worker’s: their agree bricks. */
  unverified?: string[]
  /** Set if optional values have no quorum. Their bricks have no outputs, and judge no member. */
  absent?: Absence[]
  /** Set if values are idle. Their bricks have no outputs, and no outliers. */
  idle?: IdleValue[]
  /** Set if the run has pay lists. The coordinator chooses the rows, and a member signs only one choice for a run. */
  dueRows?: DueRows
  /** What the coordinator found of those lists’ other rows. No signature covers it. */
  otherRows?: OtherRows
  settled: Record<string, SettledRead>
  /** Agree brick → its verdict on each member. */
  judgements: Record<string, Judgement[]>
  /**
   * The members that responded but were left out of the set, and why. `isExcused` marks those that an outage kept out, which do not count
   * as late.
   */
  left: { worker: string; reason: string; isExcused?: boolean }[]
}

/** A set on which the members do not agree. */
export interface Shortfall {
  code: 'agreement_shortfall'
  message: string
  /** The agree brick that fell short; absent when too few members answered at all. */
  node?: string
  /** That brick’s advice for values that differ. */
  remedy?: string
  need: number
  got: number
  judgements: Record<string, Judgement[]>
  left: { worker: string; reason: string }[]
}
