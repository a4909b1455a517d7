import {
  type Brick,
  type ExecuteContext,
  Fault,
  type FaultData,
  type Hex,
  type Host,
  type InputTypes,
  inAgreedOrder,
  type Need,
  type PortValues,
  plainValue,
  type SettledValue,
  type Value,
  type WorkflowFacts,
} from '../../../bricks/kit'
import type { ReleasedRange } from '../../../bricks/kit/numbers/released-range'
import { withStepWarnings } from '../../../bricks/kit/standards/step-warnings'
import { scheduledTimeMs } from '../../../bricks/kit/time/scheduled-time'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { script } from '../../workflow/sandbox'
import { collectInputs, isSkipped, own, type StepInputs, skippedBy } from './inputs'
import { deduplicateChainReads, entriesOf, gatherItems, runItems } from './loop'
import { inputTypesOf, type PreparedStep, type Program } from './program'
import type { StepTrace } from './trace'

/** Everything that a part of a plan needs in order to run. A brick has access to nothing else. */
export interface EvaluateInput {
  program: Program
  /** Outputs known beforehand, such as the agreed values in the tail. */
  known?: ReadonlyMap<string, PortValues>
  /** The traces of steps that have already run. They are not run again. */
  finished?: Readonly<Record<string, StepTrace>>
  host: Partial<Host>
  nowMs: number
  /** The trigger’s input. */
  trigger: Value
  /** The run’s id. */
  run?: Hex
  /** Stateful step → its stored state. */
  state?: Readonly<Record<string, Value>>
  /** Step that reads settled values → the values of its feeds. Absent or null if the step uses its state instead. */
  settled?: Readonly<Record<string, readonly SettledValue[] | null>>
  /** Step that holds values → the range that the owner has released. */
  released?: ReadonlyMap<string, ReleasedRange> | undefined
  /** The steps whose inputs depend on an HTTP request. */
  offChain?: ReadonlySet<string>
  /** A monotonic clock in ms, for traces only. */
  tick?: () => number
  /** Returns the host for one step, if the host differs between steps. */
  hostOf?: (step: string) => Partial<Host>
  /** Called when a step ends. */
  onStep?: (step: string, trace: StepTrace) => void
}

/** Runs one step whose sources have ended: once, or once for each item of its loop. */
export function runStep(
  prepared: PreparedStep,
  input: EvaluateInput,
  traces: readonly (StepTrace | undefined)[],
  remembered: Record<string, Value>,
): StepTrace | Promise<StepTrace> {
  const { step, brick, sources, loop } = prepared
  const ended = { traces, known: input.known }
  const loopStart = loop === undefined ? undefined : traces[loop]
  if (loop !== undefined && !loopStart?.items) return skippedBy(step.loop ?? '', loopStart)
  if (brick?.loop?.end === 'closes') return runWithInputs(prepared, input, gatherItems(prepared, ended, loopStart), remembered)
  if (!loopStart?.items) return runWithInputs(prepared, input, collectInputs(sources, ended), remembered)
  const { hostOf, ...rest } = input
  const inputWithSharedReads = { ...rest, host: deduplicateChainReads(hostOf ? hostOf(step.id) : input.host) }
  const startMs = input.tick?.()
  const timed = (trace: StepTrace): StepTrace =>
    startMs === undefined || input.tick === undefined ? trace : { ...trace, ms: input.tick() - startMs }
  const trace = runItems(prepared, ended, loopStart, (collected) => runWithInputs(prepared, inputWithSharedReads, collected, remembered))
  return trace instanceof Promise ? trace.then(timed) : timed(trace)
}

/** Runs a step once, with the inputs that were collected for it. */
function runWithInputs(
  prepared: PreparedStep,
  input: EvaluateInput,
  collected: (StepInputs & { explanation?: string }) | StepTrace,
  remembered: Record<string, Value>,
): StepTrace | Promise<StepTrace> {
  if (isSkipped(collected)) return collected
  const { step, brick } = prepared
  const running = new RunningStep(prepared, input, withPayday(prepared, input.trigger, collected.inputs), collected.failures, remembered)
  if (collected.explanation !== undefined) running.explain(collected.explanation)
  try {
    if (!brick) throw missingBrick(step)
    if (!brick.execute) return running.succeed({})
    const outputs = withStepWarnings(running, brick.execute)
    return outputs instanceof Promise
      ? outputs.then(running.succeed.bind(running)).catch(running.fail.bind(running))
      : running.succeed(outputs)
  } catch (error) {
    return running.fail(error)
  }
}

function withPayday({ step, brick }: PreparedStep, trigger: Value, inputs: PortValues): PortValues {
  const port = brick?.settle?.paydayInput?.(step.config)
  const paydayMs = port ? scheduledTimeMs(trigger) : undefined
  return port && paydayMs !== undefined ? { ...inputs, [port]: new Date(paydayMs).toISOString() } : inputs
}

/** The context that a brick’s `execute` receives. Its functions are created lazily, because most bricks use none. */
class RunningStep implements ExecuteContext<Record<string, unknown>, Need> {
  readonly config: Record<string, unknown>
  readonly nowMs: number
  readonly #startMs: number | undefined
  #reason: string | undefined
  #notes: Record<string, string> | undefined

  constructor(
    readonly prepared: PreparedStep,
    readonly given: EvaluateInput,
    readonly inputs: PortValues,
    readonly failures: Readonly<Record<string, FaultData>>,
    readonly remembered: Record<string, Value>,
  ) {
    this.config = prepared.step.config
    this.nowMs = given.nowMs
    this.#startMs = given.tick?.()
  }

  get host(): Host {
    // The host has only the capabilities in the brick’s `needs`. The type of `defineBrick` keeps the brick from using others.
    const { host, hostOf } = this.given
    return restrictHost(this.prepared.brick, hostOf ? hostOf(this.prepared.step.id) : host) as Host
  }
  get inputTypes(): InputTypes {
    return inputTypesOf(this.prepared.step, this.prepared.types)
  }
  get inputName(): (port: string) => string | undefined {
    return this.prepared.inputName
  }
  get trigger(): Value {
    return inAgreedOrder(this.given.trigger)
  }
  get nextRunMs(): number | undefined {
    return this.prepared.nextRunMs(this.given.trigger, this.nowMs)
  }
  get ids(): { run: Hex; step: string } | undefined {
    return this.given.run && { run: this.given.run, step: this.prepared.step.id }
  }
  get workflow(): WorkflowFacts {
    return this.prepared.workflowFacts()
  }
  get triggerChain(): string | undefined {
    const trigger = this.given.program.find(({ step }) => step.part === 'trigger')
    return trigger?.brick?.trigger?.watch?.(trigger.step.config).chain
  }
  get offChain(): boolean {
    return this.given.offChain?.has(this.prepared.step.id) ?? false
  }
  get state(): Value {
    return inAgreedOrder(own(this.given.state, this.prepared.step.id) ?? null)
  }
  get settled(): readonly SettledValue[] | null {
    return own(this.given.settled, this.prepared.step.id) ?? null
  }
  get released(): ReleasedRange | undefined {
    return this.given.released?.get(this.prepared.step.id)
  }
  get remember(): (state: Value) => void {
    return (value) => {
      this.remembered[this.prepared.step.id] = plainValue(value)
    }
  }
  get explain(): (reason: string) => void {
    return (text) => {
      this.#reason = this.#reason === undefined ? text : `${this.#reason.replace(/\.$/, '')}; ${text}`
    }
  }

  get note(): (choice: string, explanation: string) => void {
    return (choice, explanation) => {
      this.#notes = { ...this.#notes, [choice]: explanation }
    }
  }

  succeed(outputs: PortValues): StepTrace {
    const items = this.prepared.brick?.loop?.end === 'opens' ? entriesOf(outputs) : undefined
    for (const each of items ?? [outputs]) checkOutputs(this.prepared, each)
    const trace: StepTrace = { state: 'ok', inputs: this.inputs, outputs: items ? (items[0] ?? {}) : outputs }
    if (items) trace.items = items.map((each) => ({ state: 'ok', inputs: {}, outputs: each }))
    if (this.#reason !== undefined) trace.reason = this.#reason
    return this.#finish(trace)
  }
  fail(error: unknown): StepTrace {
    return this.#finish({ state: 'fault', inputs: this.inputs, outputs: {}, fault: Fault.from(error).toJSON() })
  }
  #finish(trace: StepTrace): StepTrace {
    if (this.#notes !== undefined) trace.notes = this.#notes
    if (this.#startMs !== undefined && this.given.tick) trace.ms = this.given.tick() - this.#startMs
    return trace
  }
}

/** The fault of a plan that names a brick this installation lacks. */
export const missingBrick = ({ brick, version }: Pick<BundleStep, 'brick' | 'version'>): Fault =>
  new Fault('unknown_brick', `This installation has no brick “${brick}” version ${version}.`, {
    remedy: 'Install the brick, or deploy a workflow without it.',
  })

const EMPTY_HOST: Partial<Host> = Object.freeze({})
/** Capabilities without I/O, which are available everywhere: in head and tail, on members and in the browser. */
const BUILT_IN_HOST: Partial<Host> = Object.freeze({ script })

function restrictHost(brick: Brick | undefined, host: Partial<Host>): Partial<Host> {
  if (!brick || brick.needs.length === 0) return EMPTY_HOST
  const restrictedHost: Partial<Host> = {}
  // An effect gets its capabilities later, when one member performs it.
  if (brick.kind === 'effect') return restrictedHost
  for (const need of brick.needs as (keyof Host)[]) {
    const given = host[need] ?? BUILT_IN_HOST[need]
    if (!given)
      throw new Fault('not_lent', `${brick.title} needs “${need}”, which is not available here.`, {
        remedy: 'Move the brick before the Agree brick, where each worker runs it.',
      })
    Object.assign(restrictedHost, { [need]: given })
  }
  return restrictedHost
}

function checkOutputs({ step, checks }: PreparedStep, outputs: PortValues): void {
  for (const port of Object.keys(outputs)) {
    const check = checks.get(port)
    const reason = check ? check(outputs[port]) : 'the bundle knows no such output'
    if (reason !== undefined)
      throw new Fault('bad_output', `${step.brick} gave a wrong “${port}”: ${reason}.`, {
        remedy: 'This is a bug in the brick. Report it with the run’s evidence.',
      })
  }
}
