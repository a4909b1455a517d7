import {
  amountOf,
  type GateContext,
  type GateSpec,
  type PortValues,
  type QuietRange,
  type SettledValue,
  type Value,
} from '../../../bricks/kit'
import type { LaneHold } from './lane-hold'
import type { Ledger } from './ledger'
import type { RunOutcome } from './run-tail'
import type { PastRun } from './runs'

/**
 * A run with both of its possible outcomes: the gate (the Deviation brick) passes the value, or holds it back. Settings differ only in
 * which outcome applies.
 */
export interface Fork {
  run: PastRun
  nextRunMs: number | undefined
  /** The gate’s inputs, and its value as a float. */
  inputs: PortValues
  number: number
  ifPassed: RunOutcome
  ifHeld: RunOutcome
}

/** The outcome of a run that does nothing. */
export const EMPTY_OUTCOME: RunOutcome = { outputs: [], isFailed: false, failure: undefined }

/**
 * Simulates the gate across runs, for a group of settings that have the same threshold and have had identical outcomes so far. It evaluates
 * only the first of `configs`, which has the shortest heartbeat.
 */
export class Lane {
  private readonly context: GateContext<object>
  private remembered: Value = null
  /** What the gate compares with: its feeds, or the value that passed last. */
  private last: readonly SettledValue[]
  private quiet: QuietRange | undefined

  constructor(
    readonly ledger: Ledger,
    private readonly gate: string,
    private readonly spec: GateSpec<object>,
    readonly configs: object[],
    readonly hold?: LaneHold,
  ) {
    const remember = (state: Value) => {
      this.remembered = state
    }
    const settled = ledger.settled[gate] ?? null
    this.last = settled ?? []
    this.context = { config: configs[0] ?? {}, inputs: {}, nowMs: 0, trigger: null, state: null, settled, remember }
  }

  /** Whether the shortest heartbeat may affect this run, so that the longer ones need a lane of their own. */
  mustSplit({ run, nextRunMs = run.timeMs }: Fork): boolean {
    if (this.configs.length === 1) return false
    return this.quiet ? nextRunMs >= this.quiet.untilMs : this.context.state !== null || this.ledger.runsOf.size > 0
  }

  /** Moves the longer heartbeats to a copy of this lane. */
  split(): Lane {
    const lane = new Lane(this.ledger.copy(), this.gate, this.spec, this.configs.splice(1), this.hold?.copy())
    lane.remembered = this.remembered
    lane.context.state = this.context.state
    if (!this.context.settled) lane.last = this.last
    lane.updateQuietRange()
    return lane
  }

  /** Lets the gate choose a run’s outcome, and returns it. */
  follow(fork: Fork): RunOutcome {
    const { quiet } = this
    const { run, number, nextRunMs = run.timeMs } = fork
    const isQuiet = quiet && number > quiet.above && number < quiet.below && nextRunMs < quiet.untilMs
    return this.record(run, isQuiet ? fork.ifHeld : this.decide(fork))
  }

  record(run: PastRun, outcome: RunOutcome): RunOutcome {
    if (outcome === EMPTY_OUTCOME) return outcome
    this.ledger.record(run, outcome)
    this.updateQuietRange()
    return outcome
  }

  private decide({ run, nextRunMs, inputs, ifPassed, ifHeld }: Fork): RunOutcome {
    const { context } = this
    context.inputs = inputs
    context.nowMs = run.timeMs
    context.nextRunMs = nextRunMs
    context.trigger = run.input
    const passes = this.spec.passes(context)
    const outcome = passes ? ifPassed : ifHeld
    if (outcome.isFailed) this.remembered = context.state
    else context.state = this.remembered
    if (passes && !outcome.isFailed && !context.settled) this.last = [{ amount: amountOf(inputs.value) ?? '0', updatedAtMs: run.timeMs }]
    return outcome
  }

  private updateQuietRange(): void {
    this.quiet = this.spec.quietRange(this.context.config, this.last)
  }
}
