import type { RunEvent, RunEventData } from './events'
import type { RunEnd } from './statuses'
import type { UnwrittenFeed } from './unwritten-feed'

/** A run's stages in order; the page's strip shows one box for each. */
export const STAGES = ['trigger', 'observe', 'agree', 'attest', 'settle', 'final'] as const
export type StageId = (typeof STAGES)[number]

/** A stage’s state. A `spared` stage was not needed, because the run ended normally before it. Times are Unix ms. */
export type StageView =
  | { id: StageId; state: 'waiting' | 'spared' }
  | { id: StageId; state: 'running'; startedMs: number }
  | { id: StageId; state: 'done' | 'failed'; startedMs: number; endedMs: number }

/** One worker’s signature over one slot, as its event records it. */
export interface AttestationView {
  slot: number
  digest: string
  signature: string
  atMs: number
}

/** One worker’s observation, as its event records it. */
export interface ObservationView {
  atMs: number
  observedAtMs: number
  tookMs: number
  hash: string
  values: RunEventData<'observation.received'>['values']
  faults: Record<string, string>
}

/** Agree brick → a member’s deviation, or null if it cannot be computed. */
export type DeviationByBrick = Readonly<Record<string, string | null>>

/**
 * The state of a member’s observation. `heard`: received, not judged yet. `left`: received, but too late for the set or not chosen for it.
 * `silent`: not received before the set was chosen or the run ended. `in`: an inlier of the set. `off` is the member’s deviation in
 * percent.
 */
export type ObservationStatusView =
  | { state: 'waiting' | 'silent' }
  | { state: 'rejected'; reason: string; atMs: number }
  | { state: 'heard' | 'left'; observation: ObservationView }
  | { state: 'in' | 'outlier'; observation: ObservationView | undefined; off: DeviationByBrick }

/** A committee member and all that is known of it in this run. `sight` is the state of its observation. */
export interface MemberView {
  index: number
  address: string
  city: string
  region: string
  stakePha: number
  confidence: number
  /** Present for a named operator, whose `index` is negative and whose other roster fields are empty. */
  operator?: string
  sight: ObservationStatusView
  attestations: readonly AttestationView[]
}

/** The inclusion of a settlement’s transaction in a block. */
export interface InclusionView {
  atMs: number
  block: number
  blockHash: string
  gasUsed: number
  gasPriceWei: string
  delivered: boolean
  superseded?: true | undefined
  unwritten?: UnwrittenFeed[] | undefined
}

/** The fields that a slot’s transaction has in every state. */
export interface SettlementFacts {
  slot: number
  /** Undefined if the event for the transaction’s signing is missing. */
  chain: string | undefined
  receiver: string | undefined
  nonce: number | undefined
  hash: string
  signedMs: number | undefined
  broadcastMs: number | undefined
  /** How often a reorg replaced a block that contained the transaction. */
  reorgs: number
}

/** The progress of one slot’s transaction. */
export type SettlementView = SettlementFacts &
  (
    | { state: 'signed' | 'broadcast' }
    | { state: 'included'; inclusion: InclusionView }
    | { state: 'final'; inclusion: InclusionView | undefined; finalMs: number }
  )

/** A non-empty list of settlements, so that a settled run cannot lack a transaction. */
export type SomeSettlements = readonly [SettlementView, ...SettlementView[]]

/** A run’s status. It is `gapped` if the run has ended, but events that such an end implies are missing. */
export type StatusView =
  | { kind: 'unknown' }
  | { kind: 'running'; stage: StageId }
  | { kind: 'gapped'; end: RunEnd; reason: string }
  | {
      kind: 'ended'
      end: 'settled' | 'partly_settled'
      reason: string
      endedMs: number
      settlements: SomeSettlements
      code?: string | undefined
      remedy?: string | undefined
    }
  /** A run that settled without a write: all or some of its effects are done, or its report was not needed. */
  | {
      kind: 'ended'
      end: 'settled' | 'partly_settled'
      reason: string
      endedMs: number
      settlements: readonly []
      code?: string | undefined
      remedy?: string | undefined
    }
  | { kind: 'ended'; end: 'skipped'; reason: string; endedMs: number }
  | {
      kind: 'ended'
      end: 'refused' | 'failed' | 'cancelled'
      reason: string
      endedMs: number
      code: string | undefined
      remedy: string | undefined
    }

/** The values that the members agreed on. */
export interface AgreementView extends RunEventData<'agreement.reached'> {
  atMs: number
}

/** Why the members did not agree. */
export interface RefusalView extends RunEventData<'agreement.refused'> {
  atMs: number
}

/** The committee's policy, as drawn. */
export interface CommitteeView {
  epoch: number
  setVersion: number
  n: number
  f: number
  q: number
  rosterSize: number
  deadlineMs: number
  atMs: number
}

/** The result of one effect. */
export interface EffectView {
  node: string
  state: 'retrying' | 'done' | 'failed'
  /** The member that performed it, or that failed last. */
  worker: string | undefined
  /** A human-readable description of the result. */
  line: string
  atMs: number
}

/** A run’s state, derived from its events. */
export interface RunView {
  runId: string | undefined
  status: StatusView
  stages: readonly StageView[]
  due: (RunEventData<'run.due'> & { atMs: number }) | undefined
  committee: CommitteeView | undefined
  members: readonly MemberView[]
  agreement: AgreementView | undefined
  refusal: RefusalView | undefined
  settlements: readonly SettlementView[]
  /** Deliveries whose receiver reverted. A delivery that was never sent has no entry in `settlements`. */
  failedDeliveries: readonly RunEventData<'settlement.failed'>[]
  /** Effects that are being retried, done or given up, by brick. */
  effects: readonly EffectView[]
  /** Every event once, in order. */
  events: readonly RunEvent[]
  lastSeq: number
  /** Numbers of events that are missing before the last one; the view is incomplete while there are any. */
  missing: readonly number[]
}
