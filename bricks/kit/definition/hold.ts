import type { Value } from '../types/values'
import type { GateContext, QuietRange } from './gate'

/** A value that a brick withholds because it needs the owner’s attention. Amounts are decimals, and times are Unix ms. */
export interface HeldValue {
  /** The value of the newest run. */
  value: string
  /** The last value that was written. With `isFirst`, it is the end of the expected range that the value lies beyond. */
  reference: string
  /** Set if no value has been written yet. */
  isFirst?: boolean | undefined
  /** The expected range, if the value is outside it. An empty end is no limit. */
  expected?: { min: string; max: string } | undefined
  /** The time of the first run that was held. */
  sinceMs: number
  /** From when a run releases the value if it stays as it is, or null if only the owner can release it. */
  releaseMs: number | null
  /** The brick’s settings with which a new version accepts the value. */
  acceptance: Record<string, string>
  /** Whether the brick’s settings accept the value already, so that the next run lets it through. */
  isAccepted: boolean
}

/**
 * Describes a stateful brick that passes its `value` on unchanged, or holds it because of what was last written. A hold makes the
 * deployment failing, and raises an alert.
 */
export interface HoldSpec<Config> {
  /** Throws the fault with which `holds` refuses a value in every state, if there is one. */
  assertValid(config: Config, value: Value): void
  /** Decides whether the input is held, and stores the state. The brick’s `execute` must output its `value` exactly if this is false. */
  holds(context: GateContext<Config>): boolean
  /** Returns a range in which `holds` is certain to be false and not to affect later runs, so that a backtest may skip the call. */
  quietRange(config: Config, state: Value): QuietRange | undefined
  /** Whether the brick’s state has a value to compare with. Without one, it depends on what its feeds hold. */
  hasReference(state: unknown): boolean
  /** Returns the value that is held according to the brick’s state, if any. */
  heldValue(config: Config, state: unknown): HeldValue | undefined
}
