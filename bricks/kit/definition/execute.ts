import type { FaultData } from '../fault'
import type { Host, Need } from '../host'
import type { PortValues, Value } from '../values'

/** What the target’s feed said last; `amount` is a canonical decimal. */
export interface SettledValue {
  amount: string
  updatedAtMs: number
}

/** What `execute` is handed. */
export interface ExecuteContext<Config, Needs extends Need> {
  config: Config
  inputs: PortValues
  /** Input port → the failure that left it empty, for ports whose `absent` is `omit`; a branch not taken leaves no failure. */
  failures: Readonly<Record<string, FaultData>>
  host: Pick<Host, Needs>
  /** In the head the worker’s clock when it began; in the tail the median of the set. Unix ms. */
  nowMs: number
  /** The trigger’s input, for bricks of kind trigger. */
  trigger: Value
  /** What this brick remembered in the last run that settled or was skipped; null at first. Only for bricks with `stateful`. */
  state: Value
  /** Keeps a value for the next run. */
  remember(state: Value): void
  /** Last settled values of the feeds this brick guards; null when there is none to read, so that state decides. Only with `reads: 'settled'`. */
  settled: readonly SettledValue[] | null
  /** Says in words why a branch was or was not taken, or what else is worth knowing. All that is said stands together. */
  explain(reason: string): void
  /** Says what one choice of its settings gave, such as the price of a market by its id. Shown beside that choice; no value of the run. */
  note(choice: string, said: string): void
}
