import type { MemberObservation, RunChange } from '../../interfaces'
import type { Agreement } from '../../protocol/agree/agreement'
import { evaluateTail } from '../../protocol/attest/evaluate-tail'
import { toStoredOutcome } from '../../protocol/attest/stored-outcome'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { joinSentences } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { rememberAgreement, rememberOutcome, tailInputOf } from '../runs/outcome'
import { agreementReachedEvent } from './agreement-events'
import type { MemberResponses } from './ask-members'
import { whyRetried } from './outage'
import { observationReceivedEvent, observationRejectedEvent } from './validate-observation'

/** While observing takes longer than this, progress is stored at this interval so that the run’s page can show it. */
const PROGRESS_INTERVAL_MS = 400
/** The delay before a run that waits for a chain or a database is claimed again. */
const POSTPONE_MS = 5_000

/** Creates the writer that stores the progress of the observe phase. Each observation and refusal is written exactly once. */
export function createProgressWriter(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  responses: MemberResponses<MemberObservation>,
  { askedMs, deadlineMs }: { askedMs: number; deadlineMs: number },
) {
  const { run } = loaded
  const { committee, targets } = run.prepared
  let isOpen = run.status === 'observing'
  let answers = 0
  let refusals = 0
  let shownError: string | undefined
  let nextMs = deps.clock.nowMs() + PROGRESS_INTERVAL_MS

  /**
   * Returns a run change with all unsaved progress, followed by `events`. The caller must store it, because later calls omit that progress.
   */
  const takeUnsaved = (events: NonNullable<RunChange['events']> = []): Partial<RunChange> => {
    const received = responses.answers.slice(answers)
    const refused = responses.refusals.slice(refusals)
    answers += received.length
    refusals += refused.length
    const [first] = Object.values(targets).flat()
    const openingEvents = isOpen
      ? []
      : [
          {
            type: 'committee.ready',
            data: { ...committee, setVersion: first?.setVersion ?? 0, rosterSize: deps.roster.size, deadlineMs },
            atMs: askedMs,
          } as const,
        ]
    const change = isOpen ? {} : { prepared: run.prepared, epoch: run.epoch, deadlineMs }
    isOpen = true
    return {
      ...change,
      ...(received.length > 0 ? { observations: received.map(({ answer: { tookMs: _, clockMs: __, ...kept } }) => kept) } : {}),
      events: [...openingEvents, ...received.map(observationReceivedEvent), ...refused.flatMap(observationRejectedEvent), ...events],
    }
  }
  const from = () => [isOpen ? ('observing' as const) : ('due' as const)]
  return {
    takeUnsaved,
    /** Stores the agreement. A `remark` is added to the run’s note, and so to its final reason. */
    async agreed(agreement: Agreement, remark: string): Promise<PreparedRun | null> {
      const prepared = remark === '' ? run.prepared : { ...run.prepared, note: joinSentences([run.prepared.note, remark]) }
      const outcome = await evaluateTail(await tailInputOf(deps, loaded, agreement))
      const change = {
        run: run.id,
        from: from(),
        to: 'attesting',
        agreement: { ...agreement, outcome: toStoredOutcome(outcome) },
        reason: prepared.note,
        ...takeUnsaved([agreementReachedEvent(agreement)]),
        ...(remark === '' ? {} : { prepared }),
      } as const
      if (!(await advanceRun(deps, change))) return null
      rememberAgreement(deps, run.id, agreement)
      rememberOutcome(deps, loaded, outcome)
      return { ...loaded, run: { ...run, prepared, status: 'attesting', waitsFor: null } }
    },
    /** Releases the run with `reason` shown on its page, so that it holds no claim while it waits. */
    async postpone(reason: string): Promise<null> {
      await advanceRun(deps, {
        run: run.id,
        from: from(),
        to: 'observing',
        waitsFor: 'precondition',
        reason,
        wakeMs: deps.clock.nowMs() + POSTPONE_MS,
        ...takeUnsaved(),
      })
      return null
    },
    /**
     * Stores new progress, at most once per `PROGRESS_INTERVAL_MS`. Returns when to call it next, or null if another process or the owner
     * has changed the run.
     */
    async show(atMs: number): Promise<number | null> {
      const error = whyRetried(responses.transientErrors, committee)
      const reason = error === shownError ? null : { reason: joinSentences([run.prepared.note, error ?? '']) }
      const hasUnsaved = !isOpen || reason !== null || responses.answers.length > answers || responses.refusals.length > refusals
      if (atMs < nextMs) return hasUnsaved ? nextMs : Number.POSITIVE_INFINITY
      if (!hasUnsaved) return Number.POSITIVE_INFINITY
      const waitsFor = error ? 'precondition' : null
      if (!(await advanceRun(deps, { run: run.id, from: from(), to: 'observing', waitsFor, ...reason, ...takeUnsaved() }))) return null
      shownError = error
      nextMs = atMs + PROGRESS_INTERVAL_MS
      return Number.POSITIVE_INFINITY
    },
  }
}
