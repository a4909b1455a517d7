import { formatGwei } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { ChainSettings } from '../../../interfaces'

type Fees = ChainSettings['fees']

/** New fee settings. A client that does not know `minTipWei` omits it, so it is kept unless it is null. */
export type FeesChange = Omit<Fees, 'minTipWei'> & { minTipWei?: bigint | null | undefined }

/** Applies a change to a chain’s fee settings. @throws {Fault} `min_tip_above_cap`. */
export function changeFees(previous: Fees | undefined, { minTipWei = previous?.minTipWei, ...fees }: FeesChange): Fees {
  if (minTipWei === null || minTipWei === undefined) return fees
  if (minTipWei <= fees.capWei) return { ...fees, minTipWei }
  const message = `The minimum tip of ${formatGwei(minTipWei)} gwei is above the max gas price of ${formatGwei(fees.capWei)} gwei.`
  throw new Fault('min_tip_above_cap', message, { remedy: 'Lower the minimum tip, or raise the max gas price.' })
}
