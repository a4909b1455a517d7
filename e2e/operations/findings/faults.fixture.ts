import type { ChainFacts, HealthDetails, HealthFacts } from '@/engine/protocol/health/facts'
import type { Cause } from '@/engine/protocol/health/findings/causes'
import { openItemsSubjectOf } from '@/engine/protocol/health/open-items'

export const MINUTE = 60_000
export const START_MS = 2_400 * 60 * MINUTE
export const ID = '0x01'
/** Stands for any text that only the owner may see. */
export const PRIVATE = 'Canary'

const chain = 'eip155:8453'
const base: ChainFacts = { id: chain, name: 'Base', blockTimeMs: 2_000, finalityTimeoutMs: 3 * MINUTE, problem: null }
const why = { reason: `sources: ${PRIVATE}`, remedy: PRIVATE }

export type Change = Partial<Omit<HealthFacts, 'details'>> & { details?: Partial<HealthDetails> }
/** Returns the facts that differ from a healthy feed’s at `nowMs`, if the fault began at `sinceMs`. */
export type FaultFacts = (sinceMs: number, nowMs: number) => Change

/** Returns the facts of a feed that runs every minute and has a heartbeat of an hour, with some changes. */
export function factsAt(nowMs: number, changes: readonly Change[]): HealthFacts {
  const details: HealthDetails = {
    id: ID,
    triggerError: null,
    retrying: null,
    queueReason: '',
    firstOpenItems: [],
    failing: null,
    failingFeeds: null,
    lastRun: { id: '0x02', reason: PRIVATE },
    alertAfter: null,
  }
  const facts: HealthFacts = {
    status: 'running',
    changedMs: 0,
    isEngineUp: true,
    chains: [base],
    trigger: 'schedule',
    nextDue: (ms) => (Math.floor(ms / MINUTE) + 1) * MINUTE,
    nextDueMs: nowMs + MINUTE,
    maxSkipMs: 60 * MINUTE,
    targets: [{ node: 'out', slot: 0, chain, feed: 'ETH/USD', isGrouped: false, isUnconditional: false }],
    lastWrite: { atMs: nowMs - 50 * MINUTE, runEndedMs: null },
    lastRead: { atMs: nowMs, endedMs: null, hasTurn: false },
    awaitsFinality: false,
    missingWrites: [],
    hasSucceeded: true,
    failures: null,
    openRuns: [],
    checkedMs: null,
    triggerErrorSinceMs: null,
  }
  return Object.assign(facts, ...changes, {
    details: Object.assign(details, ...changes.map((one) => one.details), {
      firstOpenItems: changes.flatMap((one) => one.details?.firstOpenItems ?? []),
    }),
    openItems: changes.flatMap((one) => one.openItems ?? []),
    checked: changes.flatMap((one) => one.checked ?? []),
    stalls: changes.flatMap((one) => one.stalls ?? []),
  })
}

/** A streak of failed runs. */
export const failedRuns = (runs: number, sinceMs: number, code = 'too_few_sources', failedMs = sinceMs): Change => ({
  failures: { runs, sinceMs },
  details: { failing: { ...why, runs, failedMs, code, lastRunId: '0x02' } },
})

/** Open items that have one cause. */
export const openItems =
  (cause: string, count = 1): FaultFacts =>
  (oldestMs) => ({
    openItems: [{ cause, count, oldestMs }],
    details: { firstOpenItems: [{ cause, runNumber: 7, reason: `${PRIVATE} ${cause}` }] },
  })

/** A problem that a check has stored. Each check has its own test of when it finds one. */
const checked =
  (cause: Cause, on?: string, feeds?: string[]): FaultFacts =>
  (sinceMs) => ({
    checked: [
      { cause, subject: cause, chain: on, feeds, sinceMs, message: `Found ${cause}.`, headline: `${PRIVATE} ${cause}.`, detail: PRIVATE },
    ],
  })
const stalled =
  (on: string): FaultFacts =>
  (sinceMs) => ({ stalls: [{ chain: on, name: on, block: 7, sinceMs }] })
const rejected =
  (code: string): FaultFacts =>
  (_, atMs) => ({ lastThrottled: { code, atMs } })

/** The facts behind every cause. Each gives its finding, and no other, within six minutes. */
export const FAULTS: Record<Cause, FaultFacts> = {
  restore_unconfirmed: () => ({ isOnHold: true }),
  engine_down: () => ({ isEngineUp: false }),
  bricks_held: checked('bricks_held'),
  chain_removed: () => ({ chains: [{ ...base, problem: 'removed' }] }),
  chain_down: checked('chain_down', chain),
  node_behind: (sinceMs) => ({ nodesBehind: { message: 'The nodes of Base are behind.', sinceMs, chain } }),
  chain_stalled: stalled(chain),
  relayer_unfunded: checked('relayer_unfunded', chain),
  account_not_open: checked('account_not_open', chain),
  budget_spent: () => ({ chains: [{ ...base, problem: 'budget_spent' }] }),
  trigger_missing: () => ({ trigger: 'missing' }),
  trigger_failing: (sinceMs) => ({ triggerErrorSinceMs: sinceMs, details: { triggerError: { message: PRIVATE, remedy: PRIVATE } } }),
  group_moved: checked('group_moved', chain),
  group_frozen: checked('group_frozen', chain),
  feed_not_moved: checked('feed_not_moved', chain, ['(feed) moved']),
  safe_not_granted: checked('safe_not_granted', chain),
  runs_failing: (sinceMs, nowMs) => failedRuns(2, sinceMs, undefined, nowMs),
  backlog_full: rejected('backlog_full'),
  queue_full: rejected('queue_full'),
  messages_throttled: rejected('too_many_messages'),
  operators_offline: (_, seenMs) => ({ operators: [true, true, false, false].map((isBanned) => ({ isBanned, seenMs })) }),
  feeds_failing: (sinceMs) => ({
    feedStreaks: [{ node: 'out', description: 'ETH/USD', runs: 2, sinceMs }],
    details: { failingFeeds: { ...why, nodes: ['out'] } },
  }),
  value_held: (sinceMs) => ({
    heldValues: [
      { node: 'limit', name: PRIVATE, value: '70', reference: '100', sinceMs, releaseMs: null, acceptance: {}, isAccepted: false },
    ],
  }),
  safe_short_of_funds: (sinceMs) => ({
    checked: [{ cause: 'safe_short_of_funds', subject: openItemsSubjectOf('safe_short_of_funds'), sinceMs, message: 'A Safe is short.' }],
  }),
  open_items: openItems('delivery_reverted'),
  write_late: (dueMs) => ({
    missingWrites: [
      {
        runId: '0x02',
        slot: 0,
        dueMs,
        startedMs: dueMs,
        lostMs: null,
        idleMs: null,
        isOvertaken: false,
        deliveredSlots: [],
        hasEnded: false,
        hasReason: true,
      },
    ],
  }),
  run_overdue: (nextDueMs) => ({ nextDueMs }),
  read_late: (sinceMs) => ({ lastRead: { atMs: sinceMs - MINUTE, endedMs: null, hasTurn: false } }),
  run_stuck: (sinceMs) => ({ openRuns: [{ runId: '0x02', phase: 'finality', createdMs: sinceMs, sinceMs }] }),
  effect_retrying: (retryingSinceMs) => ({ retryingSinceMs, details: { retrying: { detail: PRIVATE, remedy: PRIVATE } } }),
  queue_delayed: (oldestMs) => ({ queue: { count: 3, oldestMs }, details: { queueReason: PRIVATE } }),
  trigger_behind: (checkedMs) => ({ trigger: 'chain', checkedMs }),
  write_overdue: (sinceMs) => ({ lastWrite: { atMs: sinceMs - 61 * MINUTE, runEndedMs: null } }),
  safe_allowance_differs: checked('safe_allowance_differs', chain),
  read_chain_stalled: stalled('eip155:1'),
  transaction_stuck: checked('transaction_stuck', chain),
  transaction_cancelled: checked('transaction_cancelled', chain),
  relayer_low: checked('relayer_low', chain),
  committee_degraded: checked('committee_degraded'),
  operator_outdated: checked('operator_outdated'),
  enclave_outdated: checked('enclave_outdated'),
  safe_too_wide: checked('safe_too_wide', chain),
  source_gone: checked('source_gone'),
  sources_apart: checked('sources_apart'),
  rate_above_limit: checked('rate_above_limit'),
  events_skipped: checked('events_skipped'),
  database_failover: (noticedMs) => ({ failovers: [{ intactUntilMs: noticedMs - MINUTE, noticedMs }] }),
  check_failed: checked('check_failed', chain),
  run_failed: (_, nowMs) => failedRuns(1, nowMs),
  restore_unreviewed: (restoredMs) => ({ restore: { state: 'unconfirmed', backupMs: 0, restoredMs } }),
  settings_lost: checked('settings_lost'),
  bricks_changed: checked('bricks_changed'),
  workflow_outdated: checked('workflow_outdated'),
  fork_gas_low: checked('fork_gas_low', chain),
  answer_gas_low: checked('answer_gas_low', chain),
  backup_overdue: checked('backup_overdue'),
  source_unchanged: checked('source_unchanged'),
}

/** The causes of one row exclude each other. */
export const EXCLUSIVE: readonly (readonly Cause[])[] = [
  ['restore_unconfirmed', 'engine_down'],
  ['restore_unconfirmed', 'restore_unreviewed'],
  ['chain_removed', 'budget_spent'],
  ['backlog_full', 'queue_full', 'messages_throttled'],
  ['runs_failing', 'run_failed'],
  // These three need a schedule.
  ...(['read_late', 'write_overdue', 'run_failed'] as const).map((cause) => ['trigger_missing', 'trigger_behind', cause] as const),
]
