import { Fault } from '../../../bricks/kit'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { RetryInput } from '../../protocol/attest/retry'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { ERA_BLOCKS } from '../../protocol/polkadot/extrinsic'
import type { TargetReader } from './target-reader'

const LATE_CALLS = ` This chain does not end a call on time, so also wait for ${ERA_BLOCKS} more blocks, and until its approvals are cancelled.`

/**
 * Whether a call has expired undelivered in a final block. A Substrate chain records only its last run, so there a call also counts as lost
 * once a later run has been carried.
 * @throws {Fault} `retry_too_early` while the call can still be delivered.
 */
export async function isLost(
  reader: TargetReader,
  { chain, anchor, report }: Pick<RetryInput, 'chain' | 'anchor' | 'report'>,
): Promise<boolean> {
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
  return !wasDelivered || (familyOf(chain) === 'substrate' && !(await reader.isDeliveryFinal({ deployment, run }, delivery)))
}
