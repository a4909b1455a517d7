import { isAgreedTrigger, type PortValues, plainValues, type Value } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { own } from './inputs'
import type { PreparedStep, Program } from './program'
import { type EvaluateInput, runStep } from './run-step'
import type { StepTrace } from './trace'

export type { EvaluateInput } from './run-step'
export type { StepTrace } from './trace'

/** The results of running a program, by step. */
export interface Evaluation {
  traces: Record<string, StepTrace>
  /** Stateful step → its new state. A step that stored nothing is absent. */
  remembered: Record<string, Value>
}

/** Runs a program. Steps that wait for I/O run concurrently. If a step fails or is skipped, its dependents are skipped. */
export const evaluate = (input: EvaluateInput): Promise<Evaluation> => new Promise((resolve) => new Scheduler(input, resolve).run())

/** Starts each step of a program once its sources have ended. */
class Scheduler {
  private readonly traces: (StepTrace | undefined)[]
  /** For each step, the number of its sources that have not ended. */
  private readonly waits: number[]
  private readonly remembered: Record<string, Value> = {}
  private remainingSteps: number

  constructor(
    private readonly input: EvaluateInput,
    private readonly resolve: (evaluation: Evaluation) => void,
  ) {
    this.traces = new Array(input.program.length)
    this.waits = input.program.map((prepared) => prepared.waits)
    this.remainingSteps = input.program.length
  }

  run(): void {
    const { program } = this.input
    const ended: number[] = []
    for (let index = 0; index < program.length; index++) if (program[index]?.waits === 0 && this.start(index)) ended.push(index)
    this.startDependents(ended)
  }

  /** Starts a step, and returns true if it ended synchronously. */
  private start(index: number): boolean {
    const prepared = this.input.program[index]
    if (!prepared) return false
    const finished = own(this.input.finished, prepared.step.id)
    if (finished) {
      this.traces[index] = finished
      return true
    }
    const trace = runStep(prepared, this.input, this.traces, this.remembered)
    if (trace instanceof Promise) {
      trace.then((ended) => {
        this.record(index, prepared, ended)
        this.startDependents([index])
      })
      return false
    }
    this.record(index, prepared, trace)
    return true
  }

  private record(index: number, { step }: PreparedStep, trace: StepTrace): void {
    this.traces[index] = trace
    this.input.onStep?.(step.id, trace)
  }

  /** Starts the steps that only waited for those that `ended`, and so on. It uses no recursion, so that a plan may be long. */
  private startDependents(ended: number[]): void {
    const { program } = this.input
    for (let index = ended.pop(); index !== undefined; index = ended.pop()) {
      this.remainingSteps--
      for (const next of program[index]?.dependents ?? []) {
        const waiting = (this.waits[next] ?? 0) - 1
        this.waits[next] = waiting
        if (waiting === 0 && this.start(next)) ended.push(next)
      }
    }
    if (this.remainingSteps === 0) this.resolve({ traces: byStep(program, this.traces), remembered: this.remembered })
  }
}

function byStep(program: Program, traces: readonly (StepTrace | undefined)[]): Record<string, StepTrace> {
  const named: Record<string, StepTrace> = {}
  for (let index = 0; index < program.length; index++) {
    const trace = traces[index]
    if (trace) named[program[index]?.step.id ?? ''] = trace
  }
  return named
}

/** Returns the steps that depend only on the trigger, through pure bricks. Head and tail get the same results for them. */
export function derivedSteps(steps: readonly BundleStep[], catalogue: Catalogue): BundleStep[] {
  const derived = new Set<string>()
  return steps.filter((step) => {
    const brick = findBrick(catalogue, step.brick, step.version)
    const fromTrigger = step.part === 'trigger' && brick?.trigger !== undefined && isAgreedTrigger(brick.trigger, step.config)
    const carries =
      step.part === 'head' &&
      (step.kind === 'transform' || step.kind === 'flow') &&
      Object.values(step.inputs).every(({ node }) => derived.has(node))
    if (fromTrigger || carries) derived.add(step.id)
    return derived.has(step.id)
  })
}

/** Converts a trace’s values to plain JSON, for display and the API. */
export const toDisplayValues = (values: PortValues): Record<string, unknown> => plainValues(values)
