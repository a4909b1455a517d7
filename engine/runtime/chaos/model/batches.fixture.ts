import fc from 'fast-check'
import { IS_FULL_RUN } from '../../../contracts/model-share.fixture'
import { CONFIRMATIONS, VALIDITY_MS } from './chain.fixture'

/** A batch has each scheduled workflow and each webhook workflow on each of three committees. */
export const SCHEDULED_SEQUENCES = IS_FULL_RUN ? 17 : 6
export const WEBHOOK_SEQUENCES = 12
const ROUNDS = 10
const WEBHOOK_WORKFLOWS = [
  // A Safe pays in place of the forwarder wherever the committee’s contracts allow that.
  { payrolls: 1, hasDedupe: true, announces: true, prefersSafe: true },
  { payrolls: 2, hasDedupe: true },
  { payrolls: 2, hasDedupe: false, announces: true },
  { payrolls: 0, hasDedupe: false },
]

const exactly = <Item>(length: number, item: fc.Arbitrary<Item>) => fc.array(item, { minLength: length, maxLength: length })
const weighted = <Kind extends string>(weights: Record<Kind, number>) =>
  fc.constantFrom(...Object.entries<number>(weights).flatMap(([kind, weight]) => Array<Kind>(weight).fill(kind as Kind)))

const outsiderMove = (idle: number) =>
  fc.record({
    kind: weighted({ none: idle, lock: 1, unlock: 1, settle: 1, redeliver: 1, settleWhileLocked: 3 }),
    report: fc.constantFrom(0, 0, 0, 1, 2, 5),
    isBeforeRelayer: fc.constantFrom(true, true, false),
  })

const webhookMove = fc.record({
  sender: fc.record({ kind: weighted({ none: 3, send: 2, burst: 1, hold: 1, repeat: 2, signAgain: 3 }), message: fc.nat(3) }),
  owner: weighted({ none: 5, pause: 1, resume: 5, rename: 2, discardState: 1, retry: 5, dismiss: 1 }),
  outsider: outsiderMove(3),
})

const round = fc.record({
  scheduled: exactly(SCHEDULED_SEQUENCES, fc.record({ startsRun: fc.boolean(), outsider: outsiderMove(1) })),
  webhooks: exactly(WEBHOOK_SEQUENCES, webhookMove),
  /** How many messages of one queue the engine can start in this round. */
  claims: fc.constantFrom(1, 1, 2, 4),
  crashAfterWrites: fc.option(fc.integer({ min: 1, max: 40 }), { freq: 2, nil: undefined }),
  delaysRelayer: fc.constantFrom(false, false, true),
  blocks: fc.integer({ min: 1, max: 3 }),
  reorgDepth: fc.constantFrom(0, 0, 0, 1, CONFIRMATIONS),
  skippedMs: fc.constantFrom(0, 0, 0, 0, 0, VALIDITY_MS / 2, VALIDITY_MS),
})

const batch = fc.record({
  startsLocked: exactly(SCHEDULED_SEQUENCES + WEBHOOK_SEQUENCES, fc.constantFrom(false, false, true)),
  kinds: exactly(WEBHOOK_SEQUENCES, fc.constantFrom(true, true, false)).map((disturbed) =>
    disturbed.map((isDisturbed, at) => ({ ...WEBHOOK_WORKFLOWS[at % WEBHOOK_WORKFLOWS.length], isDisturbed })),
  ),
  rounds: exactly(ROUNDS, round),
  backupRound: fc.integer({ min: 0, max: 4 }),
  /** How each sender repeats the messages that the restore has lost. */
  resends: exactly(WEBHOOK_SEQUENCES, exactly(4, weighted({ none: 1, repeat: 1, signAgain: 1 }))),
  roundsUntilRestore: fc.integer({ min: 1, max: 4 }),
})

/** Returns the seed’s batches of sequences. Every second one has a restore. */
export const sampleBatches = (count: number) =>
  fc
    .sample(fc.noBias(batch), count)
    .map((one, at) => ({ ...one, number: at + 1, backupRound: at % 2 === 1 ? one.backupRound : Number.NaN }))
