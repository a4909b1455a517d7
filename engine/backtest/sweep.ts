import { amountOf, type GateContext, type GateSpec, type PortValues, type QuietRange, type Value } from '../../bricks/kit'
import type { Program } from '../evaluate/program'
import { Ledger } from './ledger'
import { PROGRESS_RUNS, type Replay, withStep } from './replay'
import type { RunOutcome } from './run-tail'
import type { PastRun } from './runs'

/** A run with both of its possible outcomes. Settings differ only in which of them applies. */
interface Fork {
  run: PastRun
  /** The gate’s inputs, and its value as a float. */
  inputs: PortValues
  number: number
  ifPassed: RunOutcome
  ifHeld: RunOutcome
}

const NOTHING: RunOutcome = { outputs: [], isFailed: false, failure: undefined }

/**
 * Replays many settings at once. For each run, the other steps run once for a value that passes and once for one that is held, and only the
 * gate’s brick runs for each setting. Returns undefined if a setting can change another brick’s state, which makes that shortcut wrong.
 */
export async function sweep({ subject, runs, runTail, configs, onProgress }: Replay): Promise<Ledger[] | undefined> {
  const { gate, program } = subject
  const spec = gate?.brick.gate
  if (!gate || !spec) return undefined
  const { id } = gate.step
  const after = stepsAfter(program, id)
  const others = program.filter(({ step }) => step.id !== id)
  if (others.some(({ step, brick }) => brick?.reads || (brick?.stateful && after.all.has(step.id)))) return undefined
  const hasOtherState = others.some(({ brick }) => brick?.stateful)
  const forced = (passes: boolean) =>
    withStep(program, id, (one) => ({ ...one, brick: { ...gate.brick, execute: ({ inputs }) => spec.outputs(inputs, passes) } }))
  const [passing, holding] = [forced(true), forced(false)]
  const lanes = configs.map((changes) => new Lane(new Ledger(subject), id, spec, { ...gate.step.config, ...changes }))

  const before: Parameters<typeof runTail>[2] = { state: {}, settled: {} }
  for (const [at, run] of runs.entries()) {
    if (at % PROGRESS_RUNS === 0) onProgress(at / runs.length)
    const { outcome: ifPassed, traces, remembered } = await runTail(passing, run, before)
    const trace = traces[id]
    if (trace?.state === 'ok') {
      const ifHeld = after.needsPass && !ifPassed.failure ? NOTHING : (await runTail(holding, run, before)).outcome
      if (hasOtherState && ifPassed.isFailed !== ifHeld.isFailed) return undefined
      const fork = { run, inputs: trace.inputs, number: Number(amountOf(trace.inputs.value)), ifPassed, ifHeld }
      for (const lane of lanes) lane.follow(fork)
    } else for (const lane of lanes) lane.record(run, ifPassed)
    if (hasOtherState && !ifPassed.isFailed) before.state = { ...before.state, ...remembered }
  }
  return lanes.map(({ ledger }) => ledger)
}

/** Finds the steps that depend on the gate, and whether they and all writes and messages need its `pass` signal. */
function stepsAfter(program: Program, gate: string) {
  const all = new Set([gate])
  const gated = new Set<string>()
  for (const { step, sources } of program) {
    if (sources.some(({ node }) => all.has(node))) all.add(step.id)
    if (sources.some(({ node, nodePort, omit }) => !omit && (gated.has(node) || (node === gate && nodePort === 'pass')))) gated.add(step.id)
  }
  const outputs = program.filter(({ step }) => step.kind === 'settle' || step.kind === 'effect')
  return { all, needsPass: gated.size === all.size - 1 && outputs.every(({ step }) => gated.has(step.id)) }
}

/** The gate with one setting, from run to run. */
class Lane {
  private readonly context: GateContext<object>
  private remembered: Value = null
  private quiet: QuietRange | undefined

  constructor(
    readonly ledger: Ledger,
    gate: string,
    private readonly spec: GateSpec<object>,
    config: object,
  ) {
    const remember = (state: Value) => {
      this.remembered = state
    }
    this.context = { config, inputs: {}, nowMs: 0, trigger: null, state: null, settled: ledger.settled[gate] ?? null, remember }
  }

  /** Lets the gate choose a run’s outcome. */
  follow(fork: Fork): void {
    const { quiet } = this
    const { run, number } = fork
    const isQuiet = quiet && number > quiet.above && number < quiet.below && run.timeMs < quiet.untilMs
    this.record(run, isQuiet ? fork.ifHeld : this.decide(fork))
  }

  private decide({ run, inputs, ifPassed, ifHeld }: Fork): RunOutcome {
    const { context, spec } = this
    context.inputs = inputs
    context.nowMs = run.timeMs
    context.trigger = run.input
    const passes = spec.passes(context)
    const outcome = passes ? ifPassed : ifHeld
    if (outcome.isFailed) this.remembered = context.state
    else context.state = this.remembered
    if (passes && !outcome.isFailed && !context.settled)
      this.quiet = spec.quietRange(context.config, [{ amount: amountOf(inputs.value) ?? '0', updatedAtMs: run.timeMs }])
    return outcome
  }

  record(run: PastRun, outcome: RunOutcome): void {
    if (outcome === NOTHING) return
    this.ledger.record(run, outcome)
    const { config, settled } = this.context
    if (settled) this.quiet = this.spec.quietRange(config, settled)
  }
}
