import type { Member } from '@/prisma/client/client'
import { callerOf } from '../access/caller'
import { createCredential, revokeCredentials } from '../access/credential-rows'
import type { Transaction } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { expiryAfterDays, toNewApiCredential } from './credentials'
import { requireUniqueName, toMember, withTeamLock } from './member-rows'
import { consumeChallenge, verifyWalletProof } from './wallet-proof'

const DEVICE_LINK_TTL_MS = 15 * 60_000

/** The error for an API token on an operation that needs a session. */
export const sessionRequiredError = (): Refusal =>
  new Refusal(
    'account_missing',
    'This action requires a member’s session; a token is not enough.',
    'Sign in with your wallet or a sign-in link. If you have only the access token, create an account on the Team page.',
  )

/** Changes the caller’s own account. An API token may not, because a leaked one could then create further tokens. */
async function updateOwnAccount<Result>(request: Request, change: (tx: Transaction, member: Member) => Promise<Result>): Promise<Result> {
  const { member, credential } = await callerOf(request)
  return withTeamLock(request, (tx) => {
    if (!member || credential?.kind !== 'session') throw sessionRequiredError()
    return change(tx, member)
  })
}

/** Changes the caller’s name. Existing audit entries keep the earlier name. */
export const renameAccount = ({ body: { name } }: Call<'renameAccount'>, request: Request): Reply<'renameAccount'> =>
  updateOwnAccount(request, async (tx, { id }) => {
    await requireUniqueName(tx, name, id)
    return toMember(await tx.member.update({ where: { id }, data: { name } }))
  })

/** Links a wallet to the caller’s account for signing in, and replaces any earlier wallet. */
export async function linkWallet({ body }: Call<'linkWallet'>, request: Request): Reply<'linkWallet'> {
  const wallet = await verifyWalletProof(body, request)
  return updateOwnAccount(request, async (tx, { id }) => {
    const other = await tx.member.findFirst({ where: { wallet, id: { not: id } } })
    if (other) throw new Refusal('wallet_taken', `${other.name} signs in with this account.`, 'Choose another account of your wallet.')
    await consumeChallenge(tx, body)
    return toMember(await tx.member.update({ where: { id }, data: { wallet, address: body.address } }))
  })
}

/** Unlinks the wallet from the caller’s account, so that it can no longer sign in. */
export const unlinkWallet = (_: unknown, request: Request): Reply<'unlinkWallet'> =>
  updateOwnAccount(request, async (tx, { id }) =>
    toMember(await tx.member.update({ where: { id }, data: { wallet: null, address: null } })),
  )

/** Makes a link that signs the caller in on a device without a wallet. */
export const makeDeviceLink = (_: unknown, request: Request): Reply<'makeDeviceLink'> =>
  updateOwnAccount(request, async (tx, { id, name }) =>
    toNewApiCredential(
      await createCredential(tx, { kind: 'invitation', name, memberId: id, makerId: id, expiresMs: Date.now() + DEVICE_LINK_TTL_MS }),
    ),
  )

/** Makes an API token that acts as the caller. */
export const makeToken = ({ body: { name, readOnly, days } }: Call<'makeToken'>, request: Request): Reply<'makeToken'> =>
  updateOwnAccount(request, async (tx, { id }) =>
    toNewApiCredential(
      await createCredential(tx, { kind: 'token', name, memberId: id, role: readOnly ? 'viewer' : null, expiresMs: expiryAfterDays(days) }),
    ),
  )

/** Revokes the caller’s other sessions and unused sign-in links. */
export async function endOtherSessions(_: unknown, request: Request): Reply<'endOtherSessions'> {
  const { member, credential } = await callerOf(request)
  if (credential?.kind === 'token') throw sessionRequiredError()
  const kinds = member ? ['session', 'invitation'] : ['session']
  await withTeamLock(request, async (tx) => {
    await revokeCredentials(tx, { kind: { in: kinds }, memberId: member?.id ?? null, id: { not: credential?.id ?? '' } })
  })
  return { ok: true }
}
