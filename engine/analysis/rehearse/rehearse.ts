import { Fault } from '../../../bricks/kit'
import type { Catalogue } from '../../workflow/compile/resolve'
import { whyNotStarted } from './check-trigger'
import { compareEndings } from './compare-endings'
import { describeOutcome } from './describe'
import { type Ending, endingOf } from './ending'
import { executeNext } from './execute-next'
import { firstDifference } from './first-difference'
import { matchSteps } from './match-steps'
import { type Caveat, caveatsOf, listNotes } from './notes'
import type { RecordedRun, Targets, Version } from './recorded-run'
import { type Reproduction, reproduce } from './reproduce'
import type { FinalityOf } from './responses'
import { CannotTell, type FinishedRun, type Rehearsal, type RehearsedRun } from './result'

/** How many of a deployment’s newest finished runs are rehearsed. */
export const REHEARSED_RUNS = 100
/** No further run is started after this long. */
export const REHEARSAL_BUDGET_MS = 30_000
/** The max size of one run’s recorded responses, as JSON and summed over its members. */
export const MAX_RECORDING_BYTES = 16_000_000

const UNAVAILABLE = {
  pruned: 'The run’s recorded responses were pruned.',
  too_large: `The run’s recorded responses are larger than ${MAX_RECORDING_BYTES / 1_000_000} MB.`,
  no_recording: 'The run ended before it had a committee, so nothing was recorded.',
}

/** A run’s recording, or why it is not available. */
export type LoadedRecording = RecordedRun | keyof typeof UNAVAILABLE

/** What a rehearsal needs. It has no HTTP client, so it cannot send a request. */
export interface RehearsalInput {
  running: Version
  next: Version
  catalogue: Catalogue
  /** Newest first. */
  runs: readonly FinishedRun[]
  /** Called for one run at a time, so that only one recording is in memory. */
  load(run: FinishedRun): Promise<LoadedRecording>
  /** Resolves the new version’s targets. On a Substrate chain they depend on the run’s accounts. */
  targetsFor(run: RecordedRun): Targets
  finalityOf: FinalityOf
  /** A monotonic clock, in ms. */
  tick(): number
}

/** Runs a new version over the recorded responses of past runs, and compares each result with how that run really ended. */
export async function rehearse(input: RehearsalInput): Promise<Rehearsal> {
  const { running, next, catalogue, tick } = input
  const startMs = tick()
  const runs: RehearsedRun[] = []
  const caveats: Caveat[] = []
  for (const finished of input.runs) {
    try {
      if (tick() - startMs >= REHEARSAL_BUDGET_MS)
        throw new CannotTell('out_of_time', `The rehearsal reached its time limit of ${REHEARSAL_BUDGET_MS / 1000} s before this run.`)
      const recording = await input.load(finished)
      if (typeof recording === 'string') throw new CannotTell(recording, UNAVAILABLE[recording])
      const compared = await compareRun(finished, recording, input)
      runs.push(compared.run)
      caveats.push(...compared.caveats)
    } catch (error) {
      if (!(error instanceof CannotTell)) throw error
      runs.push({ ...finished, verdict: 'cannot_tell', cause: error.cause, reason: error.message })
    }
  }
  const count = (verdict: RehearsedRun['verdict']) => runs.filter((run) => run.verdict === verdict).length
  return {
    bundleId: next.bundle.id,
    counts: { total: runs.length, same: count('same'), different: count('different'), cannotTell: count('cannot_tell') },
    notes: runs.length === 0 ? [] : listNotes(running, next, caveats, runs.length, catalogue),
    runs,
    tookMs: Math.round(tick() - startMs),
  }
}

async function compareRun(
  finished: FinishedRun,
  run: RecordedRun,
  { next: { bundle }, catalogue, targetsFor, finalityOf }: RehearsalInput,
): Promise<{ run: RehearsedRun; caveats: Caveat[] }> {
  const ignored = whyNotStarted(run, bundle, catalogue)
  const before = await reproduceOrExplain(run, catalogue)
  const old = await endingOf(run, before, catalogue)
  const matches = matchSteps(run.bundle, bundle)
  const targets = targetsFor(run)
  const after = ignored === undefined ? await executeNext(run, before, { bundle, targets, matches, finalityOf }, catalogue) : undefined
  const notStarted: Ending = { outcome: 'not_started', hasFailure: false, reason: ignored ?? '', actions: [] }
  const difference = compareEndings(old, after ? await endingOf(run, after, catalogue) : notStarted)
  if (!difference) {
    const reason = `${describeOutcome(old)} in both versions`
    return { run: { ...finished, verdict: 'same', reason }, caveats: after ? caveatsOf(run, before, after, targets, catalogue) : [] }
  }
  const step = after ? firstDifference({ before, after }, difference, matches, catalogue) : null
  return { run: { ...finished, verdict: 'different', ...difference, firstDifference: step }, caveats: [] }
}

/** An old bundle may name a brick that this installation no longer has, which must not fail the other runs. */
async function reproduceOrExplain(run: RecordedRun, catalogue: Catalogue): Promise<Reproduction> {
  try {
    return await reproduce(run, catalogue)
  } catch (error) {
    throw error instanceof Fault
      ? new CannotTell('not_reproduced', `The version that made the run cannot be reproduced: ${error.message}`)
      : error
  }
}
