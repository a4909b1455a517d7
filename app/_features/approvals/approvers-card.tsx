'use client'
import { PenLine, RotateCw } from 'lucide-react'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useWalletRequest, WalletWait } from '@/app/_features/wallet'
import { untilCancelled } from '@/app/_features/wallet/sign'
import type { Proposal } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { ToneText } from '@/app/_ui/display/tone-text'
import { shortenId } from '@/app/_ui/format'
import { Card } from '@/app/_ui/layout/card'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { type Approval, addressOf, approvalMessage, type OwnerKey } from '@/engine/core'
import { type ApproverWallet, useApproverWallets } from './keys/use-approver-wallets'
import { explainStatus, approvalTexts as texts } from './texts'

/** Who has approved, and the buttons with which the others can. */
export function ApproversCard({ proposal, disabledReason }: { proposal: Proposal; disabledReason?: string | undefined }) {
  const { id, status, approvers, signed, problem: applyProblem } = proposal
  const approvals = signed.approvals ?? []
  const hasApproved = (key: OwnerKey) => approvals.some((approval) => approval.key === key)
  const walletRequest = useWalletRequest()
  const [signingWith, setSigningWith] = useState<string>()
  const [ownKey, setOwnKey] = useState<OwnerKey>()
  const send = (body: Approval) => callApi(routes.approveProposal, { params: { id }, body })
  const onSettled = () => refreshQueries('proposals')
  const approve = useMutation(
    async (wallet: ApproverWallet) => {
      const signal = walletRequest.start()
      setOwnKey(undefined)
      setSigningWith(wallet.id)
      const request = { text: approvalMessage(signed.act), keys: approvers.keys, approvals }
      const sign = async () => (await importOnDemand(() => import('./sign-approval'))).signAsApprover(request, wallet, signal)
      const approval = await untilCancelled(sign, signal).finally(() => setSigningWith(undefined))
      await send(approval)
      setOwnKey(approval.key)
    },
    { onSettled },
  )
  // Sending a stored approval again makes the installation retry, so no wallet is needed.
  const retry = useMutation(send, { onSettled })
  const [stored] = approvals
  const wallets = useApproverWallets(status === 'pending' ? approvers.keys.filter((key) => !hasApproved(key)) : [])
  const problem = approve.problem ?? retry.problem
  return (
    <Card title={texts.approvers} end={<span className="text-ink-2">{texts.count(approvals.length, approvers.threshold)}</span>}>
      <ul aria-label={texts.approvers} className="text-xs">
        {approvers.keys.map((key) => (
          <li key={key} className="flex flex-col gap-1 border-line border-t py-2 last:pb-0">
            <span className="figures break-all">{addressOf(key)}</span>
            <ToneText tone={hasApproved(key) ? 'ok' : 'idle'}>{hasApproved(key) ? texts.hasApproved : texts.hasNot}</ToneText>
          </li>
        ))}
      </ul>
      <div className="mt-4 flex flex-col gap-2 empty:hidden">
        {problem && <ErrorState title={texts.approveFailed} what={problem.detail} remedy={problem.remedy} />}
        {ownKey && (
          <p role="status" className="text-xs">
            {texts.approved(shortenId(addressOf(ownKey), 8, 6))} {explainStatus(proposal)}
          </p>
        )}
        {wallets.map((wallet, at) => (
          <Button
            key={wallet.id}
            size="lg"
            variant={at === 0 && !ownKey ? 'primary' : 'secondary'}
            icon={<PenLine size={16} aria-hidden="true" />}
            busy={approve.busy && signingWith !== undefined ? signingWith === wallet.id : approve.busy}
            disabled={signingWith !== undefined && signingWith !== wallet.id}
            disabledReason={disabledReason}
            onClick={() => approve.run(wallet)}
          >
            {texts.approve(wallet.name)}
          </Button>
        ))}
        {signingWith && <WalletWait onCancel={walletRequest.cancel} />}
        {wallets.length > 0 && (
          <p className="text-center text-2xs text-ink-3">
            {approvals.length + 1 === approvers.threshold && !ownKey ? texts.isLast : texts.isFinal}
          </p>
        )}
        {status === 'approved' && applyProblem && stored && (
          <Button size="lg" icon={<RotateCw size={16} aria-hidden="true" />} busy={retry.busy} onClick={() => retry.run(stored)}>
            {texts.retry}
          </Button>
        )}
      </div>
    </Card>
  )
}
