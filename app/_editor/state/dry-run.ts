import type { Json, PortValues, Sighting } from '@/bricks/kit'
import {
  type Compiled,
  DEFAULT_COMMITTEE_SIZE,
  type DryRunOutcome,
  type FaultKind,
  type Graph,
  type PortRef,
  type Recording,
  type SourceFaults,
} from '@/engine/core'
import type { WorkerAnswer } from '../dry-run/run-here'
import type { Problem } from './problems'

/** A brick’s progress during a dry run. */
export interface BrickProgress {
  /** The number of workers that have finished the brick. A brick that runs once for all counts as one. */
  ended: number
  faults: number
  /** Whether the brick runs once, after the agreement. */
  once: boolean
  /** The outputs of the first worker that finished with a value. */
  outputs: PortValues
  ms: number | undefined
}

/** Where a dry run has paused. */
export interface Pause {
  /** Bricks that have run. */
  ran: ReadonlySet<string>
  /** The brick that runs next. */
  next: string
}

/** The worker and source faults that a dry run was made with. */
export type InjectedFaults = Pick<DryRunState, 'faults' | 'sources'>

/** What a dry run of an unfinished workflow has left out. */
export interface PartialRun {
  /** The graph without the bricks that were left out. */
  graph: Graph
  leftOut: ReadonlySet<string>
  /** The first problem at which the run stopped. */
  blocker: Problem | undefined
}

/** A value that the user tries in place of a brick’s output. `text` is what they typed. */
export interface TriedValue extends PortRef {
  text: string
  value: Json
}

/** A value that a decision has tested, at the output that it first came from. A price is given by its amount. */
export interface TestedValue extends PortRef {
  type: string
  value: unknown
}

/** A dry run with tried values. It belongs to the run alone, and is never stored in the graph. */
export interface Trial {
  values: readonly TriedValue[]
  /** The values that can be tried. They include those of the earlier runs, whose decisions a tried value may not reach. */
  tested: readonly TestedValue[]
}

/** A dry run whose result is on the canvas. */
export interface CompletedDryRun {
  state: 'done'
  result: DryRunOutcome
  /** The workflow as it was when it ran. */
  graph: Graph
  /** The compiled steps that ran. */
  compiled: Compiled
  trial?: Trial
  /** With `trial`: the last run without tried values. */
  untried?: CompletedDryRun | undefined
  /** Present when only the ready part ran. Such a run never counts as a dry run for deploying. */
  partial?: PartialRun
  seed: string
  atMs: number
  tookMs: number
  /** Present when not everything has run yet. */
  pause?: Pause
  /** Present when the run used sample data instead of real sources. Such a run never counts as a dry run for deploying. */
  sample?: true
  /** The steps that used pinned outputs, edited inputs or tried values. A run with any never counts as a dry run for deploying either. */
  mocked?: readonly string[]
  injected?: InjectedFaults
}

/** The state of the dry run on the canvas. */
export type DryRun =
  | { state: 'none' }
  | {
      state: 'running'
      startedAtMs: number
      graph: Graph
      progress: Readonly<Record<string, BrickProgress>>
      /** Each worker’s observation by its address, in the order in which the workers answered. */
      answers: ReadonlyMap<string, WorkerAnswer>
      before: CompletedDryRun | undefined
      sample?: true
    }
  | CompletedDryRun
  | { state: 'failed'; code: string; message: string; remedy: string }

/** A past run that is being replayed. */
export interface ReplayedRun extends Recording {
  /** The run’s number in its deployment, from 1. */
  number: number
  /** Whether the workflow has changed since the run, so that the editor shows a copy of the graph that ran. */
  copy: boolean
}

/** A past chain event that starts dry runs, with what the trigger was watching when the event was chosen. */
export interface ChosenChainEvent {
  subject: string
  input: Sighting
}

/** The settings for the next dry run, and the result of the last one. */
export interface DryRunState {
  n: number
  seed: string
  faults: Readonly<Partial<Record<FaultKind, number>>>
  /** The faults that are injected into sources. */
  sources: SourceFaults
  /** Brick → input values edited by hand for the next run. Pinned outputs are stored in the graph instead. */
  inputs: Readonly<Record<string, PortValues>>
  /** Bricks to pause at. */
  pauses: ReadonlySet<string>
  recording: ReplayedRun | undefined
  past: ChosenChainEvent | undefined
  run: DryRun
  /** The worker whose values are shown; undefined for all. */
  seenBy: string | undefined
}

/** A committee of seven without faults. */
export const initialDryRunState = (): DryRunState => ({
  n: DEFAULT_COMMITTEE_SIZE,
  seed: '42',
  faults: {},
  sources: {},
  inputs: {},
  pauses: new Set(),
  recording: undefined,
  past: undefined,
  run: { state: 'none' },
  seenBy: undefined,
})
