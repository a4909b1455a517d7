import type { PortValues, QuietRange, Value } from '../../../bricks/kit'
import type { Holder } from '../../protocol/attest/holders'
import type { WriteTracker } from '../../protocol/attest/write-trackers'
import type { RunOutcome } from './run-tail'
import type { PastRun } from './runs'

/** What reaches a brick in one run: its inputs, and their value as a float. */
export interface Arrival {
  run: PastRun
  inputs: PortValues
  number: number
}

/**
 * Simulates a brick such as Jump limit for one lane, because what it holds depends on what that lane has written. It reads no feed: every
 * write of a backtest arrives, so the brick’s state knows them all.
 */
export class LaneHold {
  private quiet: QuietRange | undefined

  constructor(
    private readonly holder: Holder & WriteTracker,
    private state: Value = null,
  ) {
    this.quiet = holder.spec.quietRange(holder.step.config, state)
  }

  copy(): LaneHold {
    return new LaneHold(this.holder, this.state)
  }

  holds(arrival: Arrival): boolean {
    return !this.isQuiet(arrival) && this.decide(arrival).isHeld
  }

  /** Stores the state that the run leaves. */
  record(arrival: Arrival, { outputs, isFailed }: RunOutcome): void {
    const { step, spec, afterWrite } = this.holder
    const isWritten = outputs.some(({ node }) => this.holder.outputs.includes(node))
    if (isFailed || (!isWritten && this.isQuiet(arrival))) return
    const { state } = this.decide(arrival)
    this.state = isWritten ? afterWrite(state, arrival.run.timeMs) : state
    this.quiet = spec.quietRange(step.config, this.state)
  }

  private isQuiet({ run, number }: Arrival): boolean {
    const { quiet } = this
    return quiet !== undefined && number > quiet.above && number < quiet.below && run.timeMs < quiet.untilMs
  }

  private decide({ run, inputs }: Arrival): { isHeld: boolean; state: Value } {
    const { step, spec } = this.holder
    let { state } = this
    const remember = (next: Value) => {
      state = next
    }
    const isHeld = spec.holds({ config: step.config, inputs, nowMs: run.timeMs, trigger: run.input, state, settled: null, remember })
    return { isHeld, state }
  }
}
