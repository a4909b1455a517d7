import { familyOf } from '../../../bricks/kit/chains/chain-id'

/** A call on a Substrate chain expires by block number, so it may outlive its report by this long, plus a tenth of its validity. */
export const LAST_BLOCK_MARGIN_MS = 600_000

/** Returns the time that a final block must have passed before a report counts as expired, in Unix ms. */
export const deliverableUntilMs = ({
  chain,
  observedAtMs,
  validUntilMs,
}: {
  chain: string
  observedAtMs: number
  validUntilMs: number
}): number => validUntilMs + (familyOf(chain) === 'substrate' ? LAST_BLOCK_MARGIN_MS + Math.floor((validUntilMs - observedAtMs) / 10) : 0)
