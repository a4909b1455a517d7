import type { OwnerAccount } from '@/app/_schemas'
import { ownerKeyOf } from '@/engine/core'
import { signInSite } from '../access/sign-in-site'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'

/** Returns an owner’s test PHA balance and next nonce, and the site that a sign-in names. @throws {Fault} `bad_address`. */
export async function getOwner({ params: { key } }: Call<'getOwner'>, request: Request): Reply<'getOwner'> {
  const [account, site] = await Promise.all([readOwner(ownerKeyOf(key)), signInSite(request)])
  return { ...account, signInSite: site }
}

/** Reads an owner’s account. An unknown owner is shown with the starting balance. */
export async function readOwner(key: `0x${string}`): Promise<OwnerAccount> {
  const { balancePha, lockedPha, nextNonce, isKnown } = await installation().owner(key)
  return { key, balancePha, stakedPha: lockedPha, nextNonce, known: isKnown, nowMs: Date.now() }
}
