import type { FaultData, PortValues } from '../../../bricks/kit'

/** What happened to one step: its values, why it was skipped, or how it failed. */
export interface StepTrace {
  state: 'ok' | 'skipped' | 'fault'
  inputs: PortValues
  outputs: PortValues
  /** A human-readable reason why a branch was not taken. */
  reason?: string
  /** The result for each entry in the step’s settings, such as each market’s price. */
  notes?: Record<string, string>
  fault?: FaultData
  /** Set for a write that was reached, and skipped because it had nothing to write. */
  isNothingDue?: true
  /** For a skipped step: the upstream failure that left it without a value. */
  because?: FaultData
  /** The duration in ms, if a clock was supplied. */
  ms?: number
  /**
   * For a step in a loop: each item’s trace, in list order. The other fields are then those of the first item that failed, or else that
   * ran.
   */
  items?: StepTrace[]
}

/** Maps the values of a trace, including those of its items. */
export const mapValues = <Trace extends StepTrace>(trace: Trace, change: (values: PortValues) => PortValues): Trace => ({
  ...trace,
  inputs: change(trace.inputs),
  outputs: change(trace.outputs),
  ...(trace.items ? { items: trace.items.map((item) => mapValues(item, change)) } : {}),
})
