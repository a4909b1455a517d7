import { callApi, routes } from '@/app/_client/api'
import { signAct, type WalletAccount } from '@/app/_features/wallet'
import { expiryOfAct, type SentAct, sendAct } from '@/app/_features/wallet/send-act'
import { signWithThrowaway } from '@/app/_features/wallet/throwaway'
import { isTrialChain } from '@/app/_format/chain-names'
import type { DeploymentSummary } from '@/app/_schemas'
import { actMessage, addressOf, textBytes } from '@/engine/core'
import type { OfferedChain } from '../chain-terms'

/** Lists the deployments that write only to trial chains. One that writes to any other chain, or to an unknown one, is never a trial. */
export function listTrials(deployments: readonly DeploymentSummary[], chains: readonly OfferedChain[]): DeploymentSummary[] {
  const trialChains = chains.filter(isTrialChain).map(({ id }) => id)
  return deployments.filter(({ status, chains: evm, substrateChains = [] }) => {
    const written = [...evm, ...substrateChains]
    return status !== 'closed' && written.length > 0 && written.every((id) => trialChains.includes(id))
  })
}

/**
 * Signs and sends the owner’s close of a trial. With approvers, it becomes a proposal. `account` is the selected account if that owns the
 * trial. Without it, this browser’s throwaway key signs, so that the live deployment’s owner stays selected.
 * @throws {Fault} of the wallet, or a problem of the API.
 */
export async function closeTrial(
  id: DeploymentSummary['id'],
  account: WalletAccount | undefined,
  signal: AbortSignal,
): Promise<SentAct<unknown>> {
  const { name, owner, instance, approvers } = await callApi(routes.getDeployment, { params: { id } })
  const { nextNonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
  const action = 'close' as const
  const text = { version: 2 as const, name, address: account?.address ?? addressOf(owner) }
  const act = { action, text, instance, owner, nonce: nextNonce, expiryMs: expiryOfAct({ action }, approvers, nowMs), deployment: id }
  const signed = account ? await signAct(act, signal) : { act, signature: await signWithThrowaway(textBytes(actMessage(act))) }
  return sendAct({ signed }, approvers, (body) => callApi(routes.closeDeployment, { params: { id }, body }))
}
