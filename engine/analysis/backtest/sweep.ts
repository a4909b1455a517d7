import { amountOf, type Brick, type PortValues } from '../../../bricks/kit'
import { groupBy } from '../../protocol/agree/group-by'
import { holdersOf } from '../../protocol/attest/holders'
import { writeTrackersOf } from '../../protocol/attest/write-trackers'
import type { Program } from '../../protocol/evaluate/program'
import type { StepTrace } from '../../protocol/evaluate/trace'
import { EMPTY_OUTCOME, type Fork, Lane } from './lane'
import { type Arrival, LaneHold } from './lane-hold'
import { Ledger } from './ledger'
import { PROGRESS_RUNS, type Replay, withStep } from './replay'
import type { RunOutcome } from './run-tail'
import type { PastRun } from './runs'
import type { Subject } from './subject'

/**
 * Replays many settings at once. For each run, the other steps run once for a value that passes and once for one that is held, and only the
 * gate’s brick runs for each setting, with a Jump limit before it if there is one. Returns undefined if a setting can change another
 * brick’s state, which makes that shortcut wrong.
 */
export async function sweep({ subject, runs, runTail, configs, onProgress }: Replay): Promise<Ledger[] | undefined> {
  const { gate } = subject
  const spec = gate?.brick.flow?.gate
  if (!gate || !spec) return undefined
  const { id } = gate.step
  const holder = holderBefore(subject, id)
  const withHolderResult = (passes: boolean) =>
    withExecute(subject.program, holder?.step.id, ({ inputs: { value = null } }): PortValues => {
      holder?.spec.assertValid(holder.step.config, value)
      return passes ? { value } : {}
    })
  const [program, limited] = [withHolderResult(true), withHolderResult(false)]
  const after = stepsAfter(program, id)
  const affected = holder ? stepsAfter(program, holder.step.id).all : after.all
  const others = program.filter(({ step }) => step.id !== id && step.id !== holder?.step.id)
  if (others.some(({ step, brick }) => brick?.state?.reads || (brick?.stateful && affected.has(step.id)))) return undefined
  const hasOtherState = others.some(({ brick }) => brick?.stateful)
  const withGateResult = (passes: boolean) => withExecute(program, id, ({ inputs }) => spec.outputs(inputs, passes))
  const [passing, holding] = [withGateResult(true), withGateResult(false)]
  const mergedConfigs = configs.map((changes) => ({ ...gate.step.config, ...changes }))
  const heartbeatOf = (config: object) => gate.brick.flow?.heartbeat?.(config).everyMs ?? 0
  const byBand = groupBy(mergedConfigs, (config) => gate.brick.flow?.deviationPercent?.(config) ?? '')
  const lanes = [...byBand.values()].map((group) => {
    const sorted = group.toSorted((a, b) => heartbeatOf(a) - heartbeatOf(b))
    return new Lane(new Ledger(subject), id, spec, sorted, holder && new LaneHold(holder))
  })

  const nextRunClock = program.find(({ step }) => step.id === id)?.nextRunMs
  const before: Parameters<typeof runTail>[2] = { state: {}, settled: {} }
  for (const [at, run] of runs.entries()) {
    if (at % PROGRESS_RUNS === 0) onProgress(at / runs.length)
    const { outcome: ifPassed, traces, remembered } = await runTail(passing, run, before)
    const [atGate, atHolder] = [arrivalOf(run, traces[id]), holder && arrivalOf(run, traces[holder.step.id])]
    let fork: Fork | undefined
    if (atGate) {
      const ifHeld = after.needsPass && !ifPassed.failure ? EMPTY_OUTCOME : (await runTail(holding, run, before)).outcome
      if (hasOtherState && ifPassed.isFailed !== ifHeld.isFailed) return undefined
      fork = { run, nextRunMs: nextRunClock?.(run.input, run.timeMs), inputs: atGate.inputs, number: atGate.number, ifPassed, ifHeld }
    }
    let ifLimited: RunOutcome | undefined
    // The loop also reaches the lanes that it adds.
    for (const lane of lanes) {
      if (fork && lane.mustSplit(fork)) lanes.push(lane.split())
      let outcome: RunOutcome
      if (atHolder && lane.hold?.holds(atHolder)) {
        ifLimited ??= (await runTail(limited, run, before)).outcome
        outcome = lane.record(run, ifLimited)
      } else outcome = fork ? lane.follow(fork) : lane.record(run, ifPassed)
      if (atHolder) lane.hold?.record(atHolder, outcome)
    }
    if (hasOtherState && ifLimited && ifLimited.isFailed !== ifPassed.isFailed) return undefined
    if (hasOtherState && !ifPassed.isFailed) before.state = { ...before.state, ...remembered }
  }
  return mergedConfigs.flatMap((config) => lanes.find((lane) => lane.configs.includes(config))?.ledger ?? [])
}

const withExecute = (program: Program, id: string | undefined, execute: NonNullable<Brick['execute']>): Program =>
  withStep(program, id, (one) => (one.brick ? { ...one, brick: { ...one.brick, execute } } : one))

const arrivalOf = (run: PastRun, trace: StepTrace | undefined): Arrival | undefined =>
  trace?.state === 'ok' ? { run, inputs: trace.inputs, number: Number(amountOf(trace.inputs.value)) } : undefined

/** Finds the brick that can hold the gate’s value. */
function holderBefore({ program, catalogue }: Subject, gate: string) {
  const steps = program.map(({ step }) => step)
  const holder = holdersOf(steps, catalogue).find(({ step }) => isBefore(program, step.id, gate))
  const tracker = writeTrackersOf(steps, catalogue).find(({ id }) => id === holder?.step.id)
  return holder && tracker && { ...holder, ...tracker }
}

/** Whether the gate comes after a step, and nothing after that step runs without its value. */
function isBefore(program: Program, first: string, gate: string): boolean {
  const { all } = stepsAfter(program, first)
  const later = program.filter(({ step }) => step.id !== first && all.has(step.id))
  return all.has(gate) && later.every(({ sources }) => sources.some(({ node, omit }) => !omit && all.has(node)))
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
