import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { SignedDelivery } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import type { TargetReader } from '../runs/target-reader'
import { destinationOf } from '.'

/** Whether a call was delivered, once that can no longer change. Until then it returns the chain’s error, or an empty text. */
export async function finalResultOf(
  deps: RuntimeDeps,
  reader: TargetReader,
  runRef: { deployment: Hex; run: Hex },
  delivery: SignedDelivery,
): Promise<boolean | string> {
  try {
    // Once the expiry is final, so is any delivery. The head is asked then, because the next RPC node may be behind.
    if (await destinationOf(delivery.chain).confirmExpiry(deps, runRef.run, delivery)) return await reader.isDelivered(runRef, delivery)
    return (await reader.isDeliveryFinal(runRef, delivery)) || ''
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return `${error.message} If that chain is gone for good, reset the state in a new version, or have an admin remove the chain.`
  }
}
