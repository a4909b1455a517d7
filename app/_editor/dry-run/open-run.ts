import { isFailureStatus } from '@/app/_features/runs/status-labels'
import { DEFAULT_COMMITTEE_SIZE, evidenceSchema, expandGraph, type Graph, parseGraph, recordingOf, withoutPins } from '@/engine/core'
import { callApi, localProblem, ProblemError, readProblem, routePath, routes, streams } from '../../_client/api'
import type { FailureStatus, Run, Workflow } from '../../_schemas'
import { compilesIdentically } from '../state/compiled'
import { initialDryRunState, type ReplayedRun } from '../state/dry-run'
import type { EditorStore } from '../state/store'
import { dryRunPanelTexts } from '../texts/dry-run-panels'
import { same } from '../versions/same'
import { startDryRun } from './lazy-run-dry'

/** A past run that did not succeed, as the editor reports it. */
export interface PastFailure {
  run: Pick<Run, 'id' | 'number' | 'reason' | 'titledReason' | 'failedStep'>
  status: FailureStatus
  isReplayed: boolean
  /** Whether the editor shows a copy of the version that ran, because the workflow has been edited since. */
  hasNewerDraft: boolean
}

/** A past run to show on the canvas. `workflow` is its editable workflow, or undefined if only a copy of the deployed graph is shown. */
export interface OpenedRun {
  graph: Graph
  workflow: Pick<Workflow, 'id' | 'revision' | 'role'> | undefined
  deploymentId: string
  /** Undefined for a failed run without evidence. */
  played: ReplayedRun | undefined
  failure: PastFailure | undefined
}

/**
 * Loads a past run for replay: the deployed graph, and the responses that its committee members received. With `inDraft`, those responses
 * are replayed in the workflow as it is now. @throws {ProblemError}
 */
export async function openRun(id: string, inDraft: boolean, signal: AbortSignal): Promise<OpenedRun> {
  const texts = dryRunPanelTexts.openRun
  const [run, reply] = await Promise.all([
    callApi(routes.getRun, { params: { id }, query: { traces: 'false' } }, { signal }),
    fetch(routePath(streams.runEvidence.path, { id }), { cache: 'no-store', signal }),
  ])
  const status = isFailureStatus(run.status) ? run.status : undefined
  const problem = reply.ok ? undefined : readProblem(reply, await reply.text())
  // A failure leads to its brick even if its evidence was pruned, is withheld or never existed.
  if (problem && !(status && (problem.code === 'no_evidence' || run.clearedMs !== null || run.withheld))) throw new ProblemError(problem)
  const recording = problem ? undefined : recordingOf(evidenceSchema.parse(await reply.json()))
  const parsed = parseGraph(run.graph)
  if (!parsed.ok) throw new ProblemError(localProblem('revision_unknown', 404, texts.noGraph, texts.fromEvidence))
  const current = await currentOf(run.deploymentId, signal)
  // An edited workflow may not have the fault any more, so a copy of the version that ran opens, unless there is nothing to replay.
  const opened = current && (inDraft || !recording || isSameGraphAsRun(current.graph, parsed.graph)) ? current : undefined
  return {
    graph: opened?.graph ?? { ...parsed.graph, name: texts.name(parsed.graph.name, run.number) },
    workflow: opened,
    deploymentId: run.deploymentId,
    played: recording && { ...recording, number: run.number, copy: !opened },
    failure: status && { run, status, isReplayed: recording !== undefined, hasNewerDraft: current !== undefined && !opened },
  }
}

/** Selects a failed run’s brick and starts the replay, if there is one. The replay selects the brick at which it fails. */
export function showRun(store: EditorStore, { graph, played, failure }: OpenedRun): void {
  const { select, set } = store.getState()
  const step = failure?.run.failedStep
  if (step !== undefined && expandGraph(graph).graph.nodes.some(({ id }) => id === step)) select([step])
  if (!played) return
  set({ dry: { ...initialDryRunState(), n: played.members?.length ?? DEFAULT_COMMITTEE_SIZE, recording: played } })
  const unsubscribe = store.subscribe(({ dry: { run }, selection, canvas }) => {
    if (run.state !== 'done' && run.state !== 'failed') return
    unsubscribe()
    const [selected] = selection
    if (!failure || selected === undefined || selection.size > 1) return
    // A replay does not repeat deliveries, so it can pass although the run did not. The run’s brick is shown then too.
    set({ aside: 'brick' })
    canvas?.reveal(selected)
  })
  startDryRun(store)
}

/** Returns the current version of a deployment’s workflow, or undefined if it is deleted or not shared with the user. */
async function currentOf(deployment: string, signal: AbortSignal) {
  const { workflow } = await callApi(routes.getDeployment, { params: { id: deployment } }, { signal })
  if (workflow === null || workflow.deleted) return undefined
  return callApi(routes.getWorkflow, { params: { id: workflow.id } }, { signal }).catch((error: unknown) => {
    if (error instanceof ProblemError && [403, 404].includes(error.problem.status)) return undefined
    throw error
  })
}

/** Whether two graphs behave the same. Brick positions and the workflow’s name are ignored. */
function isSameGraphAsRun(now: Graph, ran: Graph): boolean {
  return compilesIdentically(now, ran) || same({ ...withoutPins(now), name: '' }, { ...ran, name: '' })
}
