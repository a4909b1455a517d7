import type { HealthFacts } from '../facts'
import type { Cause } from './causes'
import type { Problem } from './finding'

/** Failed runs are told apart by where they failed, so that an empty relayer does not hide a broken source. */
type Symptom = Cause | 'runs_refused' | 'runs_expired' | 'runs_reverted' | 'runs_unstored' | 'runs_unsent'

/** The facts that tell whether runs can read their sources without a chain. */
export type Reads = Pick<HealthFacts, 'readChains' | 'lastRead'>

const BACKLOG: Symptom[] = ['queue_delayed', 'queue_full', 'backlog_full']
const DELAYS: Symptom[] = ['read_late', 'run_stuck', 'write_overdue', ...BACKLOG]
const NOT_READ: Symptom[] = [...DELAYS, 'runs_refused', 'trigger_failing']
const NOT_MINED: Symptom[] = [...DELAYS, 'write_late', 'runs_expired']
const REJECTED: Symptom[] = [...NOT_MINED, 'runs_reverted', 'feeds_failing']
const NO_CHAIN: Symptom[] = [...NOT_READ, ...NOT_MINED, 'node_behind', 'account_not_open', 'transaction_stuck', 'check_failed']
const NO_ENGINE: Symptom[] = [...DELAYS, 'write_late', 'run_overdue', 'effect_retrying']
const BEHIND: Symptom[] = ['trigger_behind']
const NOT_WRITTEN: Record<'stops' | 'disturbs', Symptom[]> = { stops: [...DELAYS, 'write_late'], disturbs: [...BEHIND, 'feeds_failing'] }

/**
 * What each cause can explain. If it `stops` some work, that work fails whenever it is next due, so the cause explains this at any time. Work
 * that it only `disturbs` is a symptom if both began together, and otherwise a separate fault. The relation has no cycles. Open items are
 * never a symptom, because they outlast their cause.
 */
const SYMPTOMS: Partial<Record<Symptom, { stops?: Symptom[]; disturbs?: Symptom[] }>> = {
  restore_unconfirmed: { stops: [...NO_ENGINE, ...BEHIND, 'operators_offline'] },
  engine_down: { stops: [...NO_ENGINE, ...BEHIND] },
  bricks_held: { stops: [...DELAYS, ...BEHIND, 'write_late', 'run_overdue', 'runs_refused'] },
  chain_removed: { stops: [...NO_CHAIN, 'runs_reverted'], disturbs: BEHIND },
  chain_down: { stops: [...NO_CHAIN, 'chain_stalled'], disturbs: [...BEHIND, 'feeds_failing', 'source_gone'] },
  chain_stalled: { stops: NO_CHAIN, disturbs: BEHIND },
  read_chain_stalled: { stops: ['node_behind'], disturbs: [...NOT_READ, ...BEHIND] },
  node_behind: { stops: [...NOT_READ, ...BEHIND] },
  relayer_unfunded: {
    stops: [...NOT_MINED, 'relayer_low', 'account_not_open', 'transaction_stuck', 'transaction_cancelled'],
    disturbs: BEHIND,
  },
  account_not_open: { stops: NOT_MINED, disturbs: BEHIND },
  budget_spent: { stops: NOT_MINED, disturbs: BEHIND },
  transaction_stuck: { stops: NOT_MINED, disturbs: BEHIND },
  transaction_cancelled: { disturbs: ['write_late', 'runs_expired', 'run_stuck'] },
  trigger_missing: { stops: [...DELAYS, ...BEHIND, 'run_overdue'] },
  trigger_failing: { stops: BEHIND },
  group_moved: { stops: REJECTED, disturbs: BEHIND },
  group_frozen: { stops: REJECTED, disturbs: BEHIND },
  feed_not_moved: { stops: ['write_late', 'write_overdue', 'runs_reverted', 'feeds_failing'] },
  safe_not_granted: { stops: [...NOT_MINED, 'runs_reverted', 'safe_allowance_differs'], disturbs: BEHIND },
  operators_offline: { stops: [...DELAYS, 'runs_refused', 'committee_degraded'], disturbs: BEHIND },
  runs_refused: { stops: [...DELAYS, ...BEHIND, 'source_gone'], disturbs: ['write_late', 'feeds_failing'] },
  runs_expired: NOT_WRITTEN,
  runs_reverted: NOT_WRITTEN,
  // A write waits for its upload, but no fault of a chain makes an upload fail.
  runs_unstored: NOT_WRITTEN,
  runs_unsent: { stops: BACKLOG, disturbs: [...DELAYS, ...BEHIND, 'write_late', 'feeds_failing'] },
  feeds_failing: { stops: ['write_overdue'], disturbs: ['source_gone'] },
  value_held: { stops: ['write_overdue'] },
  open_items: { disturbs: ['runs_refused', 'runs_expired', 'runs_reverted', 'runs_unstored', 'runs_unsent', 'queue_delayed'] },
  effect_retrying: { stops: ['queue_delayed'], disturbs: ['run_stuck'] },
  write_late: { stops: BACKLOG },
  run_stuck: { stops: BACKLOG },
  queue_delayed: { stops: [...BEHIND, 'queue_full', 'backlog_full'] },
}

/** Whether a problem is a streak of failed runs. */
export const isStreak = ({ cause }: Problem): boolean => cause === 'runs_failing' || cause === 'run_failed'

const TOGETHER_MS = 120_000

/** Whether two things began so close together that they are likely to be one. */
export const beganTogether = (aMs: Problem['sinceMs'], bMs: Problem['sinceMs']): boolean => Math.abs((aMs ?? 0) - (bMs ?? 0)) < TOGETHER_MS

/**
 * Whether a problem may have begun with a cause. Overdue work can have stopped at any time until its deadline, and a cause without a start
 * can have begun at any time.
 */
function mayHaveBegunWith({ sinceMs: causeMs }: Problem, { sinceMs, deadlineMs }: Problem): boolean {
  if (typeof causeMs !== 'number' || typeof sinceMs !== 'number') return true
  return causeMs > sinceMs - TOGETHER_MS && causeMs < (deadlineMs ?? sinceMs) + TOGETHER_MS
}

/** Whether something began well after a streak’s last run had failed. Without another run, a streak can stay for days. */
const isAfterStreak = ({ failedMs }: Problem, { sinceMs }: Problem): boolean =>
  (sinceMs ?? 0) - (failedMs ?? Number.POSITIVE_INFINITY) >= TOGETHER_MS

/** Whether `other` concerns another chain or other feeds than `problem`. */
const isElsewhere = ({ chain, feeds }: Problem, other: Problem): boolean =>
  Boolean((chain && other.chain && chain !== other.chain) || (feeds && other.feeds?.some((one) => !feeds.includes(one))))

function symptomOf(problem: Problem): Symptom {
  if (!isStreak(problem)) return problem.cause
  const { code = '' } = problem
  if (/^(settlement_expired|account_opening|not_mined_yet|state_reserved|relayer_|fee_)/.test(code)) return 'runs_expired'
  if (code.startsWith('upload_')) return 'runs_unstored'
  if (code.startsWith('effect_')) return 'runs_unsent'
  return /^(delivery|simulation|safe|group|feed|receiver|set|calls?|proxy|extrinsic|xcm)_/.test(code) ? 'runs_reverted' : 'runs_refused'
}

/** Whether `other` can follow from `problem`. */
export function canExplain(problem: Problem, other: Problem, { readChains = [], lastRead }: Reads): boolean {
  const { chain, feeds, sinceMs } = problem
  const symptom = symptomOf(other)
  const { stops = [], disturbs = [] } = SYMPTOMS[symptomOf(problem)] ?? {}
  if (![...stops, ...disturbs].includes(symptom) || isElsewhere(problem, other) || isAfterStreak(problem, other)) return false
  if (feeds && symptom === 'feeds_failing') return feeds.includes(other.subject)
  if (symptom === 'check_failed' || symptom === 'node_behind') return other.chain !== undefined
  if (chain && symptom === 'runs_refused' && /^(chain_|node_behind)/.test(other.code ?? '')) return true
  const isAboutSources =
    symptom === 'runs_refused' || (problem.cause === 'chain_down' && ['feeds_failing', 'source_gone'].includes(symptom))
  if (chain && isAboutSources && !readChains.includes(chain) && !other.isOutsideBricks) return false
  if (mayHaveBegunWith(problem, other)) return true
  if (!stops.includes(symptom)) return false
  // A cause has not stopped the reading if a run has read its sources since it began.
  const hasReadSince = (lastRead?.atMs ?? 0) > (sinceMs ?? 0)
  if (symptom === 'read_late' && symptomOf(problem) === 'runs_refused') return !hasReadSince
  if (symptom !== 'runs_refused') return true
  // A broken source refuses runs too, and is the likelier cause of a streak that began earlier.
  const isLater = (other.sinceMs ?? 0) > (sinceMs ?? 0)
  return isLater && (!chain || other.isOutsideBricks === true || !hasReadSince)
}

/** Returns a function that gives the problem on whose card another is shown. `problems` are ordered by urgency. */
export function createRootFinder(problems: readonly Problem[], reads: Reads): (problem: Problem) => Problem {
  const causes = new Map<Problem, Problem | undefined>()
  // A single failed run sends no alert, so it must not take that of another problem.
  const candidates = problems.filter(({ cause }) => cause !== 'run_failed')
  // Failed runs name no chain, so a problem is also compared with the cause behind them.
  function causeOf(problem: Problem): Problem | undefined {
    if (!causes.has(problem))
      causes.set(
        problem,
        candidates.find((one) => canExplain(one, problem, reads) && !isElsewhere(firstCauseOf(one), problem)),
      )
    return causes.get(problem)
  }
  function firstCauseOf(problem: Problem): Problem {
    const cause = causeOf(problem)
    return cause ? firstCauseOf(cause) : problem
  }
  // Problems with one subject share an alert, and so a card.
  return (problem) => {
    const first = firstCauseOf(problem)
    return problems.find((one) => one.subject === first.subject && !causeOf(one)) ?? first
  }
}
