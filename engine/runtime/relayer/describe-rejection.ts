import type { Store, StoredRejection } from '../../adapters/prisma/store'
import type { WallClock } from '../../interfaces'

/** A rejection that passes sooner than this, such as that of a nonce which has just been mined, is not shown on runs or in health checks. */
export const SHOW_REJECTION_AFTER_MS = 5_000

/** Returns, for each chain, the rejected transaction that the relayer’s later ones wait behind. */
export const findRejected = ({ store, clock }: { store: Pick<Store, 'rejectedNonces'>; clock: WallClock }) =>
  store.rejectedNonces(clock.nowMs() - SHOW_REJECTION_AFTER_MS)

/** Says, for a run’s page, that its transaction waits behind a rejected one. */
export const describeWaitBehind = ({ nonce, message, remedy }: StoredRejection & { nonce: number }) => ({
  message: `The relayer’s transaction with nonce ${nonce} comes first. ${message}`,
  remedy,
})
