'use client'
import { useEffect, useRef, useState } from 'react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { signAct, signText, type WalletAccount } from '@/app/_features/wallet'
import { expiryFrom, expiryToSign } from '@/app/_features/wallet/act-time'
import { expiryOfAct, type SentAct, sendAct } from '@/app/_features/wallet/send-act'
import type { Recoverable, RecoveryList } from '@/app/_schemas'
import { draftTransfer, recoveryRequestMessage, type SignedRecoveryRequest, type SignedTransfer } from '@/engine/core'

/** The approvers that a deployment’s transfer needs. */
export const approversOfOffer = ({ signedAct: { act } }: Recoverable) => ('terms' in act ? act.terms.approvers : undefined)

/** Lists an account’s deployments on nodes, and transfers them or proposes to. `onDone` is called once all the chosen ones are recovered. */
export function useRecovery(onDone: (count: number) => void) {
  const [list, setList] = useState<RecoveryList & { owner: string }>()
  /** By deployment: why its transfer failed, or null if it succeeded. */
  const [results, setResults] = useState<Readonly<Record<string, Recoverable['problem']>>>({})
  const request = useRef<SignedRecoveryRequest>(undefined)
  const batch = useRef<AbortController>(undefined)
  useEffect(() => () => batch.current?.abort(), [])

  /** Reuses the signed request until it is about to expire, so that the wallet prompts for it once. */
  async function signRequest({ owner, address }: WalletAccount, signal: AbortSignal): Promise<SignedRecoveryRequest> {
    const { instance, nowMs } = await callApi(routes.getHealth, {})
    const last = request.current
    if (last?.request.owner === owner && expiryToSign(last.request.expiryMs, nowMs) === last.request.expiryMs) return last
    const unsigned = { instance: instance ?? '', owner, address, expiryMs: expiryFrom(nowMs) }
    request.current = { request: unsigned, signature: await signText(owner, recoveryRequestMessage(unsigned), signal) }
    return request.current
  }

  async function find(account: WalletAccount, signal: AbortSignal) {
    const found = await callApi(routes.findRecoverableDeployments, { body: await signRequest(account, signal) })
    setList({ ...found, owner: account.owner })
    setResults({})
  }

  async function transfer(offer: Recoverable, account: WalletAccount, signal: AbortSignal): Promise<SentAct<unknown>> {
    const recovery = await signRequest(account, signal)
    const send = (body: { recovery: SignedRecoveryRequest; signed: SignedTransfer }) =>
      callApi(routes.transferDeployment, { params: { id: offer.id }, body })
    const approved = offer.proposal?.status === 'approved' ? offer.proposal.signed : undefined
    if (approved?.act.action === 'transfer')
      return { isDone: true, reply: await send({ recovery, signed: { ...approved, act: approved.act } }) }
    const approvers = approversOfOffer(offer)
    const { nextNonce: nonce, nowMs } = await callApi(routes.getOwner, { params: { key: account.owner } })
    const act = await draftTransfer(offer, recovery.request, { nonce, expiryMs: expiryOfAct({ action: 'transfer' }, approvers, nowMs) })
    const { signature } = await signAct(act, signal)
    return sendAct({ recovery, signed: { act, signature } }, approvers, send)
  }

  /** Transfers one after another, because each signature needs the next nonce. A wallet’s error ends the batch. */
  async function transferEach(offers: readonly Recoverable[], account: WalletAccount, signal: AbortSignal) {
    let left = offers.length
    for (const offer of offers) {
      const { sent, problem } = await transfer(offer, account, signal).then(
        (sent) => ({ sent, problem: null }),
        (error: unknown) => ({ sent: undefined, problem: toProblem(error) }),
      )
      if (sent && !sent.isDone) {
        const withProposal = (one: Recoverable) => (one.id === offer.id ? { ...one, proposal: sent.proposal } : one)
        setList((before) => before && { ...before, deployments: before.deployments.map(withProposal) })
        continue
      }
      setResults((before) => ({ ...before, [offer.id]: problem && { ...problem, message: problem.detail } }))
      if (problem?.code.startsWith('wallet_')) return
      if (!problem) left--
    }
    if (left === 0) onDone(offers.length)
  }

  const mutation = useMutation(
    (account: WalletAccount, offers: readonly Recoverable[]) => {
      batch.current = new AbortController()
      return offers.length > 0 ? transferEach(offers, account, batch.current.signal) : find(account, batch.current.signal)
    },
    { onSettled: () => void refreshQueries('deployments') },
  )
  return { list, results, mutation }
}
