import { type DryRunOverrides, type DryRunResult, expandGraph, type Graph, outermostId } from '@/engine/core'
import { toProblem } from '../../_client/api'
import { showLoadError } from '../../_ui/load-code'
import { loadMissingBricks } from '../catalogue/load-bricks'
import { removeNodes } from '../edit/nodes'
import type { CompletedDryRun, DryRun, DryRunState, TriedValue } from '../state/dry-run'
import type { EditorStore } from '../state/store'
import { editorTexts } from '../texts'
import { failingBrick } from './failing-brick'
import { mockedSteps } from './mocked'
import { findChainTrigger, pinPastInput } from './past/chosen'
import { type DryRunPlan, type DryRunScope, planDryRun, triedValuesFor, usesSample } from './plan-dry-run'
import { leafStepsOf, nextAfter, type PlanSteps, upstreamOf } from './plan-order'
import { addAnswers, addStepEvents } from './progress'
import { runFactsOf } from './result/run-facts'
import { testedValuesOf, trialOf, triedOutputs } from './result/tested-values'
import { joinResults, reusableOutputs, stillValidSteps } from './reuse-results'
import { runInThread, type StepEvent } from './run-in-thread'

const abortControllers = new WeakMap<EditorStore, AbortController>()

/** Runs the editor’s graph, or a part of it, on a simulated committee, and streams the results to the canvas. */
export async function runDry(store: EditorStore, scope: DryRunScope = { kind: 'all' }): Promise<void> {
  const loadingBricks = loadMissingBricks(store)
  if (loadingBricks)
    return loadingBricks.then(
      () => runDry(store, scope),
      () => showLoadError(() => void runDry(store, scope)),
    )
  const { history, dry, catalogue, compiled, selection, set, announce } = store.getState()
  const { ready } = compiled
  if (dry.run.state === 'running' || !ready) return
  const texts = editorTexts.dry.said
  const graph = history.present
  const { steps } = ready.compiled.plan
  const { leftOut } = ready
  const blocker = compiled.problems.find(({ severity }) => severity === 'error')
  const partial = leftOut.size > 0 ? { graph: removeNodes(graph, leftOut).graph, leftOut, blocker } : undefined
  const before = dry.run.state === 'done' ? dry.run : undefined
  const ran = before
    ? stillValidSteps((before.partial ?? before).graph, graph, steps, before.pause?.ran ?? steps.map(({ id }) => id))
    : new Set<string>()
  const idsOf = (node: string) => steps.flatMap(({ id }) => (id === node || outermostId(expandGraph(graph), id) === node ? [id] : []))
  const dryRunPlan = planDryRun(scope, steps, ran, dry.pauses, idsOf)
  if (scope.kind === 'to' && dryRunPlan.wanted.size === 0) return
  const sample = usesSample(scope, before)
  const tried = triedValuesFor(scope, before?.trial?.values).filter(({ node }) => steps.some(({ id }) => id === node))
  const sampleFlag = sample ? ({ sample } as const) : {}
  const stop = new AbortController()
  abortControllers.set(store, stop)
  const startedAtMs = Date.now()
  set({ dry: { ...dry, run: { state: 'running', startedAtMs, graph, progress: {}, answers: new Map(), before, ...sampleFlag } } })
  announce(texts.started)
  try {
    const runContext = { store, graph: partial?.graph ?? graph, steps, dry, stop, sample, tried }
    const result = await runPlan(runContext, dryRunPlan, dryRunPlan.kept.size > 0 ? before : undefined)
    if (stop.signal.aborted) return
    const next = nextAfter(steps, dryRunPlan.wanted)
    const atMs = Date.now()
    const reused = before?.mocked?.filter((id) => dryRunPlan.kept.has(id)) ?? []
    const testedBefore = before ? (before.trial?.tested ?? testedValuesOf(runFactsOf(before, catalogue))) : []
    const trial = trialOf(tried, testedBefore, runFactsOf({ graph, compiled: ready.compiled, result }, catalogue))
    show({
      state: 'done',
      result,
      compiled: ready.compiled,
      ...(trial && { trial, untried: before?.trial ? before.untried : before }),
      graph,
      ...(partial && { partial }),
      seed: dry.seed,
      injected: { faults: dry.faults, sources: dry.sources },
      mocked: mockedSteps(graph, steps, dry.inputs, [...reused, ...tried.map(({ node }) => node)]),
      ...sampleFlag,
      atMs,
      tookMs: atMs - startedAtMs,
      ...(next === undefined ? {} : { pause: { ran: dryRunPlan.wanted, next } }),
    })
    const describeFailure = result.report ? texts.errorAnswer : texts.refused
    const done = result.unverified ? texts.picked : texts.done(result.quorum.got)
    const said = next !== undefined ? texts.paused : result.ok ? done : describeFailure(result.reason?.message ?? '')
    announce(sample ? `${editorTexts.dry.sampleData} ${said}` : said)
  } catch (error) {
    if (stop.signal.aborted) return
    const { code, detail, remedy } = toProblem(error)
    show({ state: 'failed', code, message: detail, remedy })
    announce(texts.failed(detail))
  }

  function show(run: DryRun) {
    const state = store.getState()
    // The user may have closed the dry run in the meantime.
    if (state.dry.run.state !== 'running') return
    const hasSelectedWorker = run.state === 'done' && run.result.observations.some(({ worker }) => worker === state.dry.seenBy)
    // The inspector is not taken from a user who has selected or edited something during the run.
    const isUntouched = state.selection === selection && state.history.present === graph
    const failed = run.state === 'done' && isUntouched && !run.trial ? failingBrick(run, state.catalogue) : undefined
    if (failed !== undefined) {
      state.select([failed])
      state.set({ aside: 'brick' })
    }
    state.set({ dry: { ...state.dry, run, seenBy: hasSelectedWorker ? state.dry.seenBy : undefined } })
  }
}

/** Stops the dry run in progress, and shows the previous result again. */
export function stopDry(store: EditorStore): void {
  abortControllers.get(store)?.abort()
  const { dry, set, announce } = store.getState()
  if (dry.run.state !== 'running') return
  set({ dry: { ...dry, run: dry.run.before ?? { state: 'none' } } })
  announce(editorTexts.dry.said.stopped)
}

interface RunContext {
  store: EditorStore
  graph: Graph
  steps: PlanSteps
  dry: DryRunState
  stop: AbortController
  sample: boolean
  tried: readonly TriedValue[]
}

/**
 * Runs the wanted steps. If those are all steps, one run is enough. Otherwise it runs up to each last step in turn, and reuses earlier
 * results.
 */
async function runPlan(runContext: RunContext, dryRunPlan: DryRunPlan, before: CompletedDryRun | undefined): Promise<DryRunResult> {
  const { steps } = runContext
  let result = before?.result
  const kept = new Set(dryRunPlan.kept)
  const isFullRun = steps.every(({ id }) => dryRunPlan.wanted.has(id))
  const stopPoints = isFullRun ? [undefined] : leafStepsOf(steps, dryRunPlan.wanted).filter((id) => !kept.has(id))
  for (const until of stopPoints) {
    const part = await runPart(runContext, until, result, kept)
    result = result ? joinResults(result, part, kept) : part
    for (const id of until === undefined ? dryRunPlan.wanted : upstreamOf(steps, until)) kept.add(id)
  }
  if (!result) throw new Error('The dry run has no brick to run.')
  return result
}

function runPart(
  { store, graph, dry, stop, sample, tried }: RunContext,
  until: string | undefined,
  before: DryRunResult | undefined,
  kept: ReadonlySet<string>,
): Promise<DryRunResult> {
  const { n, seed, faults, sources, inputs, recording } = dry
  const given: DryRunOverrides = {
    ...pinPastInput(findChainTrigger(graph, store.getState().catalogue), dry.past),
    ...(Object.keys(inputs).length > 0 ? { inputs } : {}),
    ...(tried.length > 0 ? { tried: triedOutputs(tried) } : {}),
    ...(before && kept.size > 0 ? { kept: reusableOutputs(before, kept) } : {}),
  }
  return runInThread(
    {
      graph,
      committee: n,
      seed,
      faults,
      sources,
      given,
      sample,
      ...(until === undefined ? {} : { until }),
      ...(recording ? { recording } : {}),
    },
    { onStep: batchStepEvents(store, stop.signal), signal: stop.signal },
  )
}

/** Batches step events, so that the canvas is updated at most once per frame. */
function batchStepEvents(store: EditorStore, signal: AbortSignal): (events: StepEvent) => void {
  let pendingEvents: StepEvent[] = []
  return (one) => {
    pendingEvents.push(one)
    if (pendingEvents.length > 1) return
    requestAnimationFrame(() => {
      const events = pendingEvents
      pendingEvents = []
      const { dry, set } = store.getState()
      if (signal.aborted || dry.run.state !== 'running') return
      const { progress, answers } = dry.run
      set({ dry: { ...dry, run: { ...dry.run, progress: addStepEvents(progress, events), answers: addAnswers(answers, events) } } })
    })
  }
}
