'use client'
import { useEffect, useRef, useState } from 'react'
import { callApi, routes, toProblem } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { signAct, signText, type WalletAccount } from '@/app/_features/wallet'
import { expiryFrom, expiryToSign } from '@/app/_features/wallet/act-time'
import type { Recoverable, RecoveryList } from '@/app/_schemas'
import { draftTransfer, recoveryRequestMessage, type SignedRecoveryRequest } from '@/engine/core'

/** Lists an account’s deployments on nodes, and transfers them. `onDone` is called once all the chosen ones are recovered. */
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

  async function transfer(offer: Recoverable, account: WalletAccount, signal: AbortSignal) {
    const recovery = await signRequest(account, signal)
    const { nextNonce: nonce, nowMs } = await callApi(routes.getOwner, { params: { key: account.owner } })
    const act = await draftTransfer(offer, recovery.request, { nonce, expiryMs: expiryFrom(nowMs) })
    const { signature } = await signAct(act, signal)
    await callApi(routes.transferDeployment, { params: { id: offer.id }, body: { recovery, signed: { act, signature } } })
  }

  /** Transfers one after another, because each signature needs the next nonce. A wallet’s error ends the batch. */
  async function transferEach(offers: readonly Recoverable[], account: WalletAccount, signal: AbortSignal) {
    let left = offers.length
    for (const offer of offers) {
      const problem = await transfer(offer, account, signal).then(() => null, toProblem)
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
