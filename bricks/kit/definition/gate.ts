import type { PortValues } from '../types/values'
import type { ExecuteContext, SettledValue } from './execute'

/**
 * A range in which a gate does not pass: values strictly between `above` and `below`, while the run and the next one are before
 * `untilMs`. The bounds are floats, and err on the narrow side.
 */
export interface QuietRange {
  above: number
  below: number
  untilMs: number
}

type Context<Config> = ExecuteContext<Config, never>

/** The part of an execute context that a gate decides by. A backtest leaves out `explain`, which saves formatting the reason. */
export type GateContext<Config> = Pick<Context<Config>, 'config' | 'inputs' | 'nowMs' | 'trigger' | 'state' | 'remember' | 'settled'> &
  Partial<Pick<Context<Config>, 'explain' | 'inputName' | 'released' | 'nextRunMs'>>

/**
 * Describes a brick that lets its `value` input pass when it has moved or a heartbeat is due, and then outputs the signal `pass`. The
 * brick’s `execute` must be `outputs` applied to `passes`.
 */
export interface GateSpec<Config> {
  /** The config field that `deviationPercent` comes from. */
  deviationPath: string
  passes(context: GateContext<Config>): boolean
  outputs(inputs: PortValues, passes: boolean): PortValues
  /** Whether the brick compares with the feeds behind it, and so passes again after a lost write. Otherwise it compares with its state. */
  comparesWithFeeds(config: Config): boolean
  /** Returns the value that passed last according to the brick’s state, and its time. */
  lastPass(state: unknown): Pick<SettledValue, 'amount' | 'updatedAtMs'> | undefined
  /**
   * Returns a range in which `passes` is certain to return false and to leave its state unchanged, so that a backtest may skip the call.
   * `last` are the brick’s feeds or, without any, the value that passed last. Until the range ends, and before the brick has any state, a
   * longer heartbeat must not change what `passes` does.
   */
  quietRange(config: Config, last: readonly SettledValue[]): QuietRange | undefined
}
