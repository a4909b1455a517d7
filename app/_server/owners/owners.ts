import type { OwnerAccount, RouteCall, routes } from '@/app/_schemas'
import { ownerKeyOf } from '@/engine/core'
import { installation } from '../installation'

/** Returns an owner’s test PHA balance and next nonce. @throws {Fault} `bad_address`. */
export const getOwner = ({ params: { key } }: RouteCall<typeof routes.getOwner>): Promise<OwnerAccount> => readOwner(ownerKeyOf(key))

/** Reads an owner’s account. An unknown owner is shown with the starting balance. */
export async function readOwner(key: `0x${string}`): Promise<OwnerAccount> {
  const { balancePha, lockedPha, nextNonce, isKnown } = await installation().owner(key)
  return { key, balancePha, stakedPha: lockedPha, nextNonce, known: isKnown, nowMs: Date.now() }
}
