import { Fault } from '../../../bricks/kit'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { RetryInput } from '../../protocol/attest/retry'
import { deliverableUntilMs } from '../../protocol/delivery/deliverable-until'
import { ERA_BLOCKS } from '../../protocol/polkadot/extrinsic'
import type { TargetReader } from './target-reader'

const LATE_CALLS = ` This chain does not end a call on time, so also wait for ${ERA_BLOCKS} more blocks, and until its approvals are cancelled.`

/**
 * Whether a call has expired undelivered in a final block.
 * @throws {Fault} `retry_too_early` while the call can still be delivered; `retry_refused` if the chain’s nodes cannot tell.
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
  if (!wasDelivered || familyOf(chain) === 'evm') return !wasDelivered
  // On a Substrate chain, `wasDelivered` also holds once a later run was delivered.
  const isFound = await reader.searchDelivery({ deployment, run }, delivery)
  if (isFound !== null) return !isFound
  throw new Fault(
    'retry_refused',
    `The call may have been delivered: the RPC nodes of ${chain} have pruned the states that would show it.`,
    {
      remedy: 'Add the URL of an archive node to the chain, in the installation and on the operators’ nodes, and try again.',
    },
  )
}
