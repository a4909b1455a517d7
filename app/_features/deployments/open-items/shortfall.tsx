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
import { type NamedChains, withChainNames } from '@/app/_format/chain-names'
import type { Deployment, OpenItem } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { MonoId } from '@/app/_ui/display/mono'
import { toast } from '@/app/_ui/overlays/toast'
import type { NoticeProps } from '../notices/notice'
import { SignAgainButton } from './sign-again-button'
import { openItemTexts } from './texts'

const texts = openItemTexts.shortfall

/** Returns the top of the open items’ card if an item waits for a Safe’s funds: the amount, the Safe’s address and a retry. */
export function shortfallCardOf(
  items: readonly OpenItem[],
  deployment: Deployment,
  chains: NamedChains,
): Pick<NoticeProps, 'headline' | 'text' | 'action'> | undefined {
  const item = items.find(({ shortfall }) => shortfall?.state === 'short') ?? items.find(({ shortfall }) => shortfall)
  // Calls on hold are the more urgent cause, and would hold the retry too.
  if (!item?.shortfall || items.some(({ holdsCalls }) => holdsCalls)) return undefined
  const { amount, safe, chain, isPolled, mayRepeatWork, state, balance } = item.shortfall
  const mayAct = deployment.role !== 'viewer' && deployment.status !== 'closed'
  const canRun = isPolled && !mayRepeatWork && !deployment.wokenBy && !deployment.scheduledOnly && !deployment.form
  const retry = item.canRetry ? (
    <SignAgainButton deployment={deployment} item={item} label={texts.retry} />
  ) : (
    canRun && <RunAgainButton deployment={deployment} />
  )
  const hasOthers = items.some(({ shortfall }) => shortfall?.safe !== safe || shortfall.amount !== amount)
  const others = hasOthers ? ` ${texts.others}` : ''
  // An item on another page may still lack funds, and the finding then says how much.
  const isShortElsewhere = state !== 'short' && deployment.findings?.some(({ cause }) => cause === 'safe_short_of_funds')
  if (isShortElsewhere) return undefined
  if (state === 'paying') return { headline: texts.paying.headline, text: texts.paying.text + others }
  if (state === 'funded') {
    const step = texts.funded[mayAct && retry ? 'retry' : isPolled ? 'wait' : 'details']
    return { headline: texts.funded.headline, text: step + others, ...(mayAct && retry && { action: retry }) }
  }
  const send = state === 'short' ? texts.send : balance ? texts.sendRest(balance) : texts.sendOnce
  const next = mayAct && retry ? texts.thenRetry : isPolled ? texts.thenWait : texts.thenDetails
  return {
    headline: state === 'short' ? texts.headline(amount) : texts.mayLack(amount),
    text: `${send(withChainNames(chain, chains))} ${next}${others}`,
    action: (
      <>
        <MonoId id={safe} head={8} tail={6} />
        {mayAct && retry}
      </>
    ),
  }
}

/** Signs the act of “Run now”, because any run that reads a list pays its open rows. */
function RunAgainButton({ deployment: { id, name, owner, instance, status, approvers } }: { deployment: Deployment }) {
  const { account, isGone } = useWallet()
  const walletRequest = useWalletRequest()
  const [isSigning, setSigning] = useState(false)
  const mutation = useMutation(
    async (address: string) => {
      const signal = walletRequest.start()
      const { nextNonce: nonce, nowMs } = await callApi(routes.getOwner, { params: { key: owner } })
      const expiryMs = expiryOfAct({ action: 'run' }, approvers, nowMs)
      const envelope = { text: { version: 2 as const, name, address }, instance, owner, nonce, expiryMs }
      setSigning(true)
      const signed = await signAct({ action: 'run', ...envelope, deployment: id }, signal).finally(() => setSigning(false))
      const sent = await sendAct({ signed }, approvers, (body) => callApi(routes.runDeployment, { params: { id }, body }))
      if (sent.isDone) toast.ok(texts.done)
      else announceProposal(sent.proposal)
    },
    { onError: toastProblem(texts.failed), onSettled: () => Promise.all([refreshQueries('deployments'), refreshQueries('runs')]) },
  )
  return (
    <>
      <Button
        size="sm"
        icon={<RotateCcw size={14} aria-hidden="true" />}
        busy={mutation.busy}
        disabledReason={notOwnerReason(account, isGone, owner) ?? (status === 'running' ? undefined : openItemTexts.retryEvent.notRunning)}
        onClick={() => account && mutation.run(account.address)}
      >
        {texts.retry}
      </Button>
      {isSigning && account?.source !== THROWAWAY && <WalletWait onCancel={walletRequest.cancel} />}
    </>
  )
}

/** The rest of such an item’s remedy, which few owners need: how to leave the payment out, or to make it by hand. */
export function OtherOptions({ remedy }: { remedy: string }) {
  const [isShown, setShown] = useState(false)
  return isShown ? (
    <p className="wrap-anywhere text-ink-2">{remedy}</p>
  ) : (
    <Button size="sm" className="self-start" onClick={() => setShown(true)}>
      {texts.options}
    </Button>
  )
}

/**
 * Matches the call of the module’s `markDone`, together with the words of its sentence that precede it. It parses stored remedies, also
 * those of earlier releases, and depends only on the released contract’s function, so the sentence may be reworded.
 */
const MARK_DONE_SENTENCE = /(?<=^|\. )[^.]*markDone\(0x/

/** An item’s remedy. It is folded from the sentence on that has a contract call, which few owners need. */
export function Remedy({ remedy }: { remedy: string }) {
  const at = remedy.search(MARK_DONE_SENTENCE)
  return (
    <>
      {at !== 0 && <p className="wrap-anywhere text-ink-2">{at < 0 ? remedy : remedy.slice(0, at)}</p>}
      {at >= 0 && <OtherOptions remedy={remedy.slice(at)} />}
    </>
  )
}
