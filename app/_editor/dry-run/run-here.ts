import { bricks } from '@/bricks'
import { type PortValues, plainValues } from '@/bricks/kit'
import {
  catalogueOf,
  compile,
  type DryOptions,
  type DryRunResult,
  defaultRosterSize,
  dryCommittee,
  dryRun,
  expandGraph,
  type FaultPlan,
  type Graph,
  type Recording,
  recordedCommittee,
  sampleData,
  sourcesOf,
  withPinsOf,
} from '@/engine/core'
import type { Problem } from '../../_client/api'
import { newId } from '../../_client/new-id'
import { openOutside } from './outside'

/** A dry run to be made: the graph, its committee, and what is made to go wrong or given in advance. Plain JSON. */
export interface DryRunRequest extends Pick<DryOptions, 'sources' | 'given' | 'until'> {
  graph: Graph
  committee: number
  seed: string
  faults: FaultPlan
  /** A past run to play again; what it did not ask is asked now. */
  recording?: Recording
  /** Uses sample data instead of the sources, so the run needs no server. */
  sample?: boolean
}

/** A step that has ended: of the head at one worker, of the tail at none. */
export interface StepNews {
  worker?: string
  node: string
  state: 'ok' | 'skipped' | 'fault'
  ms?: number
  /** What it gave, told of the first worker only, so that little is copied. */
  outputs?: PortValues
  /** Of a step that hands something to an agree brick: who this worker is, and what it saw. */
  answer?: WorkerAnswer
}

/** What a worker has to say before the committee is judged. */
export interface WorkerAnswer {
  city: string
  /** Its number in the roster. */
  index: number
  /** Absent when it saw nothing. */
  value?: unknown
}

/** What the worker says to the page. */
export type DryRunMessage<Result = DryRunResult> =
  | { kind: 'step'; news: StepNews }
  | { kind: 'progress'; share: number }
  | { kind: 'done'; result: Result }
  | { kind: 'failed'; problem: Problem }

const catalogue = catalogueOf(bricks)

const BEACON_BRICKS = ['random', 'random-request']

/** How a dry run in this thread reaches what is around it. */
export interface Surroundings {
  origin: string
  onStep(news: StepNews): void
  fetch?: typeof fetch
}

/** Makes a dry run in this thread; only what bricks ask the outside leaves it. @throws {ProblemError} when the server cannot be asked. */
export async function runHere(request: DryRunRequest, { origin, onStep, fetch: ask }: Surroundings): Promise<DryRunResult> {
  const { graph, committee, seed, faults, recording, sources, until, sample } = request
  const given = withPinsOf(graph, request.given)
  let fail: (error: unknown) => void = () => {}
  const failure = new Promise<never>((_, reject) => {
    fail = reject
  })
  const outside = openOutside({
    origin,
    id: newId(),
    graph,
    onFailure: (error) => fail(error),
    ...(ask ? { fetch: ask } : {}),
  })
  // The curve’s code is large. Its download must not count against the workers’ deadline.
  if (expandGraph(graph).graph.nodes.some(({ brick }) => BEACON_BRICKS.includes(brick))) await import('@/bricks/kit/drand/points')
  const aheadMs = !recording && !sample && asksOutside(graph, given.pins ?? {}) ? (await outside.nowMs()) - Date.now() : 0
  const told = new Set<string>()
  const members = recording?.members ? recordedCommittee(seed, recording.members) : dryCommittee(seed, committee)
  const cards = new Map<string, { city: string; index: number }>(members.map(({ card }) => [card.address, card]))
  const votes = votesOf(graph)
  const work = dryRun({
    graph,
    catalogue,
    members,
    rosterSize: recording?.rosterSize ?? defaultRosterSize,
    seed,
    faults,
    given,
    ...(sources ? { sources } : {}),
    ...(until === undefined ? {} : { until }),
    ...(recording ? { recording } : {}),
    httpOf: outside.httpOf,
    clock: { nowMs: () => Date.now() + aheadMs },
    ...(sample ? sampleData : {}),
    tick: () => performance.now(),
    onStep: ({ worker, node, trace: { state, ms, outputs } }) => {
      const first = state === 'ok' && !told.has(node)
      if (first) told.add(node)
      onStep({
        node,
        state,
        ...(worker === undefined ? {} : { worker }),
        ...(ms === undefined ? {} : { ms }),
        ...(first ? { outputs: plainValues(outputs) } : {}),
        ...answerOf(worker === undefined ? undefined : cards.get(worker), votes.get(node), outputs),
      })
    },
  })
  return Promise.race([work, failure])
}

/** Brick → the port whose value each worker brings to the first agree brick. */
function votesOf(graph: Graph): ReadonlyMap<string, string> {
  const agree = compile(graph, catalogue).compiled?.plan.steps.find(({ part }) => part === 'frontier')
  return new Map(Object.values(agree?.inputs ?? {}).map(({ node, port }) => [node, port]))
}

function answerOf(
  card: { city: string; index: number } | undefined,
  port: string | undefined,
  outputs: PortValues,
): { answer?: WorkerAnswer } {
  if (!card || port === undefined) return {}
  const { city, index } = card
  return { answer: { city, index, ...(Object.hasOwn(outputs, port) ? { value: plainValues(outputs)[port] } : {}) } }
}

/** Whether any brick would ask someone, so that the server’s clock matters. */
function asksOutside(graph: Graph, pins: Readonly<Record<string, unknown>>): boolean {
  const { compiled } = compile(graph, catalogue)
  return compiled !== undefined && sourcesOf(compiled, catalogue).some(({ nodes }) => nodes.some((node) => !Object.hasOwn(pins, node)))
}
