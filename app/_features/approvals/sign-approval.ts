import { stringToHex } from 'viem'
import * as z from 'zod'
import { THROWAWAY, useWallet } from '@/app/_features/wallet'
import { signWithExtension } from '@/app/_features/wallet/extension'
import { findEvmWallet } from '@/app/_features/wallet/find-evm-wallet'
import { signingFault } from '@/app/_features/wallet/wallet-fault'
import type { Proposal } from '@/app/_schemas'
import { shortenId } from '@/app/_ui/format'
import { Fault } from '@/bricks/kit'
import { type Approval, addressOf, approvalMessage, type OwnerKey, ownerKeyOf } from '@/engine/core'

/** The kind of wallet that an approver signs with. */
export type WalletKind = 'polkadot' | 'ethereum'

interface Signer {
  key: OwnerKey
  sign(text: string): Promise<string>
}

/**
 * Connects a wallet, and has its first account that has yet to approve sign the approval.
 * @throws {Fault} `approval_invalid`, and the wallet’s faults.
 */
export async function signApproval({ signed, approvers }: Proposal, kind: WalletKind, signal: AbortSignal): Promise<Approval> {
  try {
    const signers = await (kind === 'polkadot' ? connectPolkadot(signal) : connectEthereum())
    signal.throwIfAborted()
    const named = signers.filter(({ key }) => approvers.keys.includes(key))
    const signer = named.find(({ key }) => !signed.approvals?.some((approval) => approval.key === key))
    if (!signer) throw noApproverFault(signers, named)
    return { key: signer.key, signature: (await signer.sign(approvalMessage(signed.act))).toLowerCase() }
  } catch (error) {
    // Ethereum wallets reject with plain objects.
    throw signingFault(error instanceof Error ? error : (z.object({ message: z.string() }).safeParse(error).data?.message ?? error))
  }
}

async function connectPolkadot(signal: AbortSignal): Promise<Signer[]> {
  await useWallet.getState().connect()
  const { accounts, fault } = useWallet.getState()
  if (fault) throw fault
  return accounts
    .filter(({ source }) => source !== THROWAWAY)
    .map((account) => ({ key: account.owner, sign: (text) => signWithExtension(account, text, signal) }))
}

async function connectEthereum(): Promise<Signer[]> {
  const wallet = findEvmWallet()
  if (!wallet)
    throw new Fault('wallet_missing', 'No Ethereum wallet was found in this browser.', {
      remedy: 'Install one, such as MetaMask, and reload the page. With a key file, use the command below.',
    })
  const addresses = z.array(z.string()).parse(await wallet.request({ method: 'eth_requestAccounts' }))
  return addresses.map((address) => ({
    key: ownerKeyOf(address),
    sign: async (text) => z.string().parse(await wallet.request({ method: 'personal_sign', params: [stringToHex(text), address] })),
  }))
}

function noApproverFault(shared: readonly Signer[], named: readonly Signer[]): Fault {
  const list = (signers: readonly Signer[]) => signers.map(({ key }) => shortenId(addressOf(key), 8, 6)).join(', ')
  if (named.length > 0)
    return new Fault('approval_invalid', `You have already approved this as ${list(named)}.`, {
      remedy: 'Send the link to another approver.',
    })
  return new Fault('approval_invalid', `The wallet shares no approver’s account with this site. It shares: ${list(shared) || 'none'}.`, {
    remedy: 'Select one of the approvers above in the wallet, allow this site to see it, and try again.',
  })
}
