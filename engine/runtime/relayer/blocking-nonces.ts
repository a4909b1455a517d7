import { chainName } from '../../../bricks/kit/chains/chain-names'
import type { NonceOwner, NonceRecord, Store } from '../../adapters/prisma/store'
import type { ChainId } from '../../interfaces'
import { REACTIONS } from '../../protocol/settle/rejections/classes'

/** A rejection that passes sooner than this, such as that of a nonce which has just been mined, is not shown on runs or in health checks. */
export const SHOW_REJECTION_AFTER_MS = 5_000
/** A transaction that is not mined within this time is overdue, whatever the nodes say. */
export const MAX_UNMINED_MS = 600_000

/** A pending transaction that the relayer’s later ones have to wait for. */
export interface BlockingNonce {
  chain: ChainId
  nonce: number
  deployment: NonceOwner
  code: 'transaction_refused' | 'not_mined_yet'
  message: string
  remedy: string
  sinceMs: number
}

/** Returns, for each chain, the first transaction that has been rejected for `minRejectedMs`, or else the first one that is overdue. */
export async function findBlockingNonces(
  store: Pick<Store, 'rejectedOrOldNonces'>,
  nowMs: number,
  minRejectedMs = SHOW_REJECTION_AFTER_MS,
): Promise<BlockingNonce[]> {
  const found = await store.rejectedOrOldNonces({ rejectedMs: nowMs - minRejectedMs, createdMs: nowMs - MAX_UNMINED_MS })
  return found.map(({ chain, nonce, deployment, rejection, createdMs }) =>
    rejection
      ? {
          chain,
          nonce,
          deployment,
          code: 'transaction_refused',
          message: rejection.message,
          remedy: rejection.remedy,
          sinceMs: rejection.sinceMs,
        }
      : { chain, nonce, deployment, code: 'not_mined_yet', ...describeOverdue(chainName(chain)), sinceMs: createdMs },
  )
}

/** Says that a transaction is overdue. `cause` is the error of its last retry, if there was one. */
export const describeOverdue = (chain: string, cause?: { message: string; remedy: string }) => ({
  message: `${chain} has not mined a transaction of the relayer for over ${MAX_UNMINED_MS / 60_000} minutes.${cause ? ` ${cause.message}` : ''}`,
  remedy: cause?.remedy ?? 'Compare the chain’s max gas price with its current price, and look at the waiting runs and the engine’s log.',
})

/** Whether nothing but an earlier nonce is known to keep a pending transaction from being mined. */
export const isOnlyWaiting = ({ rejection }: NonceRecord): boolean => !rejection || REACTIONS[rejection.class].mayFollowFromGap === true

/** Says, for a run’s page, that its transaction waits behind another. */
export const describeWaitBehind = ({ nonce, message, remedy }: Pick<BlockingNonce, 'nonce' | 'message' | 'remedy'>) => ({
  message: `The relayer’s transaction with nonce ${nonce} comes first. ${message}`,
  remedy,
})
