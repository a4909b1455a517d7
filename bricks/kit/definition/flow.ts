import type { PortValues } from '../types/values'
import type { ValueTest } from './comparison'
import type { GateSpec } from './gate'
import type { HoldSpec } from './hold'

/** When a brick lets a run continue, and what it passes on. The evaluator, the compiler and backtests use it. */
export interface FlowTraits<Config> {
  /**
   * Set if running this brick stops the run: nothing settles, and the run is skipped with the reason given to `explain`. If the brick runs
   * before agreement, only that worker abstains.
   */
  stopsRun?: boolean
  /**
   * Set if the brick’s signals are conditions on its inputs: one that does not fire is false. `lacksValue` says that the brick chose its
   * branch for a missing value, so that its conditions are neither true nor false.
   */
  condition?: { lacksValue(config: Config, inputs: PortValues): boolean }
  /** Set if the brick exists to handle the faults of the bricks before it. A write that fails on chain is no such fault. */
  catchesFaults?: true
  /**
   * For stateful bricks that filter values: the data outputs that a run may leave empty. A write that depends on one has no heartbeat.
   * Signals always count as such outputs.
   */
  withheldOutputs?: readonly string[]
  /** Set if the brick may skip what follows for any length of time. A write behind it has no heartbeat, even if a later brick sets one. */
  suspendsHeartbeat?: true
  /** The input that makes the brick skip what follows while it is null. Workers need not agree on its other inputs meanwhile. */
  awaitedInput?(config: Config): string
  /** For agree bricks: whether the rest of the run goes on if this value has no quorum. */
  isOptional?(config: Config): boolean
  /** Whether the brick’s `value` output, if it has one in a run, is always its `value` input. Gates and holds need not declare it. */
  passesValue?(config: Config): boolean
  /** Set if the brick may replace a `value` that is outside its limits. A feed’s chart shows the sources without those limits. */
  limitsValue?: true
  /** For bricks with a range: the ranges that their `value` output stays within. An empty end is no limit. */
  valueRanges?(config: Config): readonly { min: string; max: string }[]
  /** For bricks that branch on a value: what they test. No range before them should refuse the values that they wait for. */
  testsValue?(config: Config, wiredInputs: readonly string[]): ValueTest
  /** Set if the brick’s explanation only says what running it cost. A run’s reason leaves that out. */
  explainsCost?: true
  /** Set if the brick passes its `value` input on unless the source’s timestamp is too old. A backtest cannot replay that check. */
  checksAge?: true
  /**
   * For bricks that suppress updates while a value is unchanged: the heartbeat interval, after which the brick triggers an update anyway.
   * The interval is an upper limit: on a schedule, the update comes in the last run at least `landingMs` before it ends.
   */
  heartbeat?(config: Config): { everyMs: number; path: string; landingMs: number }
  /**
   * For bricks that suppress small changes: the percentage, as a decimal string, by which a value must differ from the last written value
   * to trigger an update.
   */
  deviationPercent?(config: Config): string
  /** For bricks with a `deviationPercent` and a `heartbeat`: lets a backtest vary both. */
  gate?: GateSpec<Config>
  /** For bricks that hold a suspicious value: lets the engine report the hold. */
  hold?: HoldSpec<Config>
}
