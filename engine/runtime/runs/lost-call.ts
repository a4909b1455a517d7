import { Fault } from '../../../bricks/kit'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { RetryInput } from '../../protocol/attest/retry'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { ERA_BLOCKS } from '../../protocol/polkadot/extrinsic'
import { batchOf, isKeyed } from '../../protocol/settle/safe-batch/batch'
import type { TargetReader } from './target-reader'

const LATE_CALLS = ` This chain does not end a call on time, so also wait for ${ERA_BLOCKS} more blocks, and until its approvals are cancelled.`

/**
 * Whether a call has expired undelivered in a final block. If its slot is used, that takes the owner’s declaration that it is `unpaid`, and
 * the chain must not show its payload. `isSlotTaken` says that the slot is known to be used, which later runs can hide on a Substrate chain.
 * @throws {Fault} `retry_too_early` while the call can still be delivered; `retry_refused` if the declaration is missing.
 */
export async function isLost(
  reader: TargetReader,
  call: Pick<RetryInput, 'chain' | 'anchor' | 'report' | 'payload'>,
  { unpaid = false, isSlotTaken = false } = {},
): Promise<boolean> {
  const { chain, anchor, report, payload } = call
  const { deployment, run, slot, receiver } = report
  const validUntilMs = Number(report.validUntil)
  const delivery = { chain, anchor, slot, receiver, isFeed: false, observedAtMs: Number(report.observedAt), validUntilMs }
  const wasDelivered = await reader.wasDelivered({ deployment, run }, delivery)
  if (wasDelivered === undefined)
    throw new Fault(
      'retry_too_early',
      `Anyone can still deliver the old report, which is valid until ${new Date(deliverableUntilMs(delivery)).toISOString()}.`,
      {
        remedy: `Try again once a block after that time is final.${(await reader.outlivesExpiry(delivery)) ? LATE_CALLS : ''}`,
        retry: true,
      },
    )
  // On a Substrate chain, `wasDelivered` also holds once a later run was delivered.
  const isFound =
    wasDelivered && (familyOf(chain) === 'evm' || isSlotTaken || unpaid || (await reader.searchDelivery({ deployment, run }, delivery)))
  if (isFound === false) return true
  if (isFound) {
    if (isKeyed(batchOf({ receiver, payload })) || (await reader.compareCall(call)).verdict === 'same') return false
    if (unpaid) return true
    throw new Fault('retry_refused', 'A call was delivered under this run’s id, and its values differ or cannot be read.', {
      remedy:
        'Look it up in a block explorer. If the work is still owed, declare the call unpaid: reload the page and choose Sign again, or add --unpaid.',
    })
  }
  throw new Fault(
    'retry_refused',
    `The call may have been delivered: the RPC nodes of ${chain} have pruned the states that would show it.`,
    {
      remedy: 'Add the URL of an archive node to the chain, in the installation and on the operators’ nodes, and try again.',
    },
  )
}
