'use client'
import { RotateCcw } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { announceProposal } from '@/app/_editor/deploy/approvers/announce-proposal'
import { signAct, THROWAWAY, useWallet, useWalletRequest, WalletWait } from '@/app/_features/wallet'
import { notOwnerReason } from '@/app/_features/wallet/owner-reason'
import { expiryOfAct, sendAct } from '@/app/_features/wallet/send-act'
import type { Deployment, OpenItem } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { Button } from '@/app/_ui/controls/button'
import { formatUtc } from '@/app/_ui/format'
import { toast } from '@/app/_ui/overlays/toast'
import { useNow } from '@/app/_ui/use-now'
import { SignAgainDialog } from './sign-again-dialog'
import { openItemTexts } from './texts'

function textsOf({ slot, paydayMs, readsAgain }: OpenItem) {
  const { retry, retryEvent, payLate, readAgain } = openItemTexts
  return { ...retry, ...(slot < 0 && retryEvent), ...(paydayMs !== undefined && payLate), ...(readsAgain && readAgain) }
}

/**
 * Asks the owner’s wallet to sign the act `retry`, which signs an expired call again, retries an event or pays a missed payday. To read a
 * source again it signs the act `run`, whose text says what happens, and which nodes of every release accept.
 */
export function SignAgainButton({ deployment, item, label }: { deployment: Deployment; item: OpenItem; label?: string }) {
  const { runId: run, slot, retryAfterMs, paydayMs, needsDeclaration, readsAgain } = item
  const texts = textsOf(item)
  const signsStoredValues = slot >= 0 && !readsAgain
  const { id, name, owner, instance, status, approvers } = deployment
  const { account, isGone } = useWallet()
  const walletRequest = useWalletRequest()
  const [isSigning, setSigning] = useState(false)
  const [isReviewing, setReviewing] = useState(false)
  const isValid = (useNow() ?? 0) <= (retryAfterMs ?? -1) && !readsAgain
  const mutation = useMutation(
    async (address: string) => {
      const signal = walletRequest.start()
      const { nextNonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
      const expiryMs = expiryOfAct({ action: readsAgain ? 'run' : 'retry' }, approvers, nowMs)
      const envelope = { text: { version: 2 as const, name, address }, instance, owner, nonce: nextNonce, expiryMs }
      const call = {
        deployment: id,
        run,
        slot,
        ...(paydayMs !== undefined && { paydayMs }),
        ...(needsDeclaration && { unpaid: needsDeclaration }),
      }
      const act = readsAgain ? { action: 'run' as const, ...envelope, deployment: id } : { action: 'retry' as const, ...envelope, ...call }
      setSigning(true)
      const signed = await signAct(act, signal).finally(() => setSigning(false))
      const sent = await sendAct({ signed }, approvers, (body) => callApi(routes.runDeployment, { params: { id }, body }))
      if (!sent.isDone) return announceProposal(sent.proposal)
      const { runId } = sent.reply
      toast.ok(texts.done, { action: { label: texts.open, onClick: () => window.location.assign(withBasePath(`/runs/${runId}`)) } })
    },
    { onError: toastProblem(texts.failed), onSettled: () => Promise.all([refreshQueries('deployments'), refreshQueries('runs')]) },
  )
  const reason = status !== 'running' ? texts.notRunning : isValid ? texts.tooEarly(formatUtc(retryAfterMs ?? 0)) : undefined
  function sign() {
    setReviewing(false)
    if (account) mutation.run(account.address)
  }
  return (
    <div className="flex flex-col items-start gap-2 sm:items-end">
      <Button
        size="sm"
        icon={<RotateCcw size={14} aria-hidden="true" />}
        busy={mutation.busy}
        disabledReason={notOwnerReason(account, isGone, owner) ?? reason}
        onClick={signsStoredValues ? () => setReviewing(true) : sign}
      >
        {label ?? texts.label}
      </Button>
      {isReviewing && <SignAgainDialog deploymentId={id} item={item} onSign={sign} onClose={() => setReviewing(false)} />}
      {isSigning && account?.source !== THROWAWAY && <WalletWait onCancel={walletRequest.cancel} />}
    </div>
  )
}
