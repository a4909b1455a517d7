'use client'
import { CircleStop } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useWallet, useWalletRequest, WalletWait } from '@/app/_features/wallet'
import type { SentAct } from '@/app/_features/wallet/send-act'
import { findThrowawayKey } from '@/app/_features/wallet/throwaway'
import type { DeploymentSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import { cx } from '@/app/_ui/cx'
import { ToneText } from '@/app/_ui/display/tone-text'
import { formatCount, shortenId } from '@/app/_ui/format'
import { ErrorState } from '@/app/_ui/layout/error-state'
import { addressOf } from '@/engine/core'
import { proposalTexts } from '../approvers/proposal-texts'
import { Proposed } from '../approvers/proposed'
import { closeTrial } from './close-trial'
import { goLiveTexts } from './texts'

const texts = goLiveTexts.trial

/** Offers to close a trial after its workflow has gone live. Nothing is closed without a click, and its owner’s signature. */
export function TrialOffer({ trial: { id, name, version, owner, status, stakePha, approvers } }: { trial: DeploymentSummary }) {
  const selected = useWallet((wallet) => wallet.account)
  const account = selected?.owner === owner ? selected : undefined
  const throwawayKey = useThrowawayKey()
  const walletRequest = useWalletRequest()
  const [sent, setSent] = useState<SentAct<unknown>>()
  const { run, busy, problem } = useMutation(async () => {
    setSent(await closeTrial(id, account, walletRequest.start()))
    void refreshQueries('deployments')
    void refreshQueries('workflows')
  })
  // The sheet may have been scrolled down for the signature.
  const section = useRef<HTMLElement>(null)
  useEffect(() => void section.current?.scrollIntoView({ block: 'nearest' }), [])
  const stake = formatCount(stakePha)
  const canSign = account !== undefined || throwawayKey === owner
  const state = status === 'paused' ? texts.paused : texts.running
  return (
    <section
      ref={section}
      aria-label={texts.label}
      className={cx(
        'mx-4 mt-4 flex flex-col items-start gap-2 rounded-3 border p-4 text-xs [overflow-wrap:anywhere] md:mx-6 md:mt-6',
        sent?.isDone ? 'border-line-strong' : 'border-accent-line bg-accent-soft',
      )}
    >
      {sent?.isDone === false && <Proposed proposal={sent.proposal} />}
      {sent?.isDone && (
        <p role="status" className="font-medium text-sm">
          <ToneText tone="ok">{texts.closed(stake)}</ToneText>
        </p>
      )}
      {!sent && (
        <>
          <h3 className="font-strong text-md">{state.title}</h3>
          <p className="text-ink-2">
            <TextLink href={`/deployments/${id}`} target="_blank" className="underline">
              {texts.name(name, version)}
            </TextLink>{' '}
            {state.text} {texts.effect(stake)} {approvers && proposalTexts.note(approvers)}
          </p>
          {problem && <ErrorState title={texts.failed} what={problem.detail} remedy={problem.remedy} code={problem.code} />}
          {canSign && (
            <Button className="mt-1" icon={<CircleStop size={14} aria-hidden="true" />} busy={busy} onClick={() => run()}>
              {approvers ? texts.propose : texts.close}
            </Button>
          )}
          {canSign && <p className="text-ink-2">{account ? texts.signedByWallet : texts.signedByThrowaway}</p>}
          {!canSign && throwawayKey !== undefined && <p className="text-ink-2">{texts.otherOwner(shortenId(addressOf(owner), 8, 4))}</p>}
          {busy && account && <WalletWait onCancel={walletRequest.cancel} />}
        </>
      )}
    </section>
  )
}

/** This browser’s throwaway key: null if it has none, and undefined until that is known. */
function useThrowawayKey(): string | null | undefined {
  const [key, setKey] = useState<string | null>()
  useEffect(() => {
    findThrowawayKey().then(
      (found) => setKey(found ?? null),
      // A browser that blocks storage has no throwaway key.
      () => setKey(null),
    )
  }, [])
  return key
}
