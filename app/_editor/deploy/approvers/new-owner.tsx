'use client'
import { useState } from 'react'
import { DialogForm } from '@/app/_client/form-dialog'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { THROWAWAY, useWalletRequest, type WalletAccount, WalletWait } from '@/app/_features/wallet'
import type { Deployment, Proposal } from '@/app/_schemas'
import { formatCount } from '@/app/_ui/format'
import { Window } from '@/app/_ui/overlays/window'
import { type Approvers, addressOf } from '@/engine/core'
import { proposalTexts } from './proposal-texts'
import { proposeOwner } from './propose-owner'
import { Proposed } from './proposed'

const texts = proposalTexts.newOwner

interface Props {
  deployment: Deployment
  /** The connected account, which is not the owner. */
  account: WalletAccount
  approvers: Approvers
}

/** The hint about a lost key for a deployment with approvers, who can make the connected account its owner. */
export function NewOwnerHint(props: Props) {
  const [isOpen, setOpen] = useState(false)
  return (
    <p className="max-w-72 text-2xs text-ink-3">
      {texts.hint}{' '}
      <button
        type="button"
        className="cursor-pointer rounded-1 font-medium text-accent underline underline-offset-2"
        onClick={() => setOpen(true)}
      >
        {texts.open}
      </button>
      {isOpen && <NewOwnerDialog {...props} onClose={() => setOpen(false)} />}
    </p>
  )
}

function NewOwnerDialog({ deployment, account, approvers, onClose }: Props & { onClose: () => void }) {
  const [proposal, setProposal] = useState<Proposal>()
  const walletRequest = useWalletRequest()
  const mutation = useMutation(async () => setProposal(await proposeOwner(deployment, account, walletRequest.start())), {
    onSettled: () => void refreshQueries('deployments'),
  })
  const owners = [
    [texts.former, addressOf(deployment.owner)],
    [texts.next, addressOf(account.owner)],
  ]
  return (
    <Window title={texts.title} text={texts.text} onClose={onClose}>
      <DialogForm
        mutation={mutation}
        failed={proposalTexts.failed}
        submit={
          proposal
            ? { label: texts.close }
            : { label: proposalTexts.propose, disabledReason: approvers.keys.includes(account.owner) ? texts.isApprover : undefined }
        }
        {...(proposal && { secondary: null })}
        onSubmit={proposal ? onClose : () => mutation.run()}
        onClose={onClose}
      >
        <dl className="flex flex-col text-xs">
          {owners.map(([name, address]) => (
            <div key={name} className="py-1">
              <dt className="text-ink-3">{name}</dt>
              <dd className="figures break-all">{address}</dd>
            </div>
          ))}
        </dl>
        <section className="rounded-3 bg-warn-soft px-3 py-2 text-xs">
          <h3 className="font-medium text-warn">{texts.staysBehind}</h3>
          <ul className="mt-1 list-disc space-y-0.5 pl-4 text-ink-2">
            {texts.items.map((item) => (
              <li key={item}>{item}</li>
            ))}
          </ul>
        </section>
        {proposal ? (
          <Proposed proposal={proposal} />
        ) : (
          <p className="text-ink-2 text-xs">
            {texts.stake(formatCount(deployment.stakePha))} {proposalTexts.note(approvers)}
          </p>
        )}
        {mutation.busy && account.source !== THROWAWAY && <WalletWait onCancel={walletRequest.cancel} />}
      </DialogForm>
    </Window>
  )
}
