import { dropsSimulatedState } from '../../protocol/deploy/terms'
import type { Catalogue } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { statefulSteps, stepsUsingState } from './carry-over'
import { hasSameTrigger } from './check-trigger'
import { countRuns } from './describe'
import { describeLowerLimits, type LowerLimit } from './lower-gas'
import type { RecordedRun, Targets, Version } from './recorded-run'
import { type Execution, isEqual } from './reproduce'
import type { Note } from './result'

/** A difference or problem that the verdict “same” does not reveal. */
export type Caveat = Extract<Note['topic'], 'state' | 'delivery' | 'failure'>

/** Lists the caveats of a run that both versions end the same. `original` is what the version that made the run computed. */
export function caveatsOf(
  run: RecordedRun,
  { tail: original }: Execution,
  { tail: old }: Execution,
  { tail: next, bundle, agreement }: Execution,
  targets: Targets,
  catalogue: Catalogue,
): Caveat[] {
  if (!old || !next || !agreement || old.kind === 'fail') return ['failure']
  const hasOtherState = stepsUsingState(bundle, targets, agreement, catalogue).some(
    ({ id }) => !isEqual(ownEntryOf(old.state, id), ownEntryOf(next.state, id)),
  )
  const isUndelivered = original !== undefined && original.code === undefined && run.end !== 'settled' && run.end !== 'skipped'
  return [
    ...when(hasOtherState, 'state' as const),
    ...when(isUndelivered, 'delivery' as const),
    ...when(old.code !== undefined, 'failure' as const),
  ]
}

const when = <T>(condition: boolean, value: T): T[] => (condition ? [value] : [])

const CAVEATS: readonly [Caveat, (runs: string) => string][] = [
  ['state', (runs) => `${runs} would have ended the same but stored another state, which could have changed later runs.`],
  ['delivery', (runs) => `${runs} failed or stopped after the workflow had decided. The rehearsal does not repeat deliveries.`],
]

const committeeOf = ({ terms: { committee } }: Version) =>
  'operators' in committee
    ? committee.operators.map(({ address }) => address)
    : { ...committee, regions: committee.regions?.toSorted() ?? [] }

/** What the verdict on one run does not reveal. */
export interface Remarks {
  caveats: Caveat[]
  lowerLimits: LowerLimit[]
}

/** Lists what the verdicts do not cover: changes to the trigger and the terms, and the remarks on all `total` runs. */
export function listNotes(running: Version, next: Version, remarks: readonly Remarks[], total: number, catalogue: Catalogue): Note[] {
  const caveats = remarks.flatMap((run) => run.caveats)
  const lowered = remarks.map((run) => run.lowerLimits).filter(({ length }) => length > 0)
  const isChangeover = dropsSimulatedState(running.terms, next.terms)
  const resetsState = statefulSteps(next.bundle, catalogue).length > 0 && (isChangeover || next.terms.stateFrom !== undefined)
  return [
    ...when<Note>(!hasSameTrigger(running.bundle, next.bundle), {
      topic: 'trigger',
      message: 'The trigger or its schedule changes. It may start other runs than the past ones, which are the only ones replayed.',
    }),
    ...when<Note>(!isEqual(committeeOf(running), committeeOf(next)), {
      topic: 'committee',
      message: 'The committee changes. Each run is replayed with the workers and the quorum that it had.',
    }),
    ...when<Note>(running.terms.validityMs !== next.terms.validityMs, {
      topic: 'validity',
      message: 'The validity of reports changes. The rehearsal does not check whether they would have arrived in time.',
    }),
    ...when<Note>(resetsState, {
      topic: 'state',
      message: 'The upgrade resets the state. Each run is replayed from the state that it had.',
    }),
    // Occasional failures are normal, but “the same” must not look like a success if no run succeeds.
    ...when<Note>(caveats.filter((caveat) => caveat === 'failure').length === total, {
      topic: 'failure',
      message: 'Every run has a failure or is refused in both versions, so the upgrade would not have repaired any of them.',
    }),
    ...when<Note>(lowered.length > 0, { topic: 'gas', message: describeLowerLimits(lowered) }),
    ...CAVEATS.flatMap(([topic, describe]) => {
      const count = caveats.filter((caveat) => caveat === topic).length
      return when(count > 0, { topic, message: describe(countRuns(count)) })
    }),
  ]
}
