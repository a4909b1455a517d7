'use client'
import { useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { toastProblem, useMutation } from '@/app/_client/use-mutation'
import { refreshQueries } from '@/app/_client/use-query'
import { useWallet } from '@/app/_features/wallet'
import { asOwner } from '@/app/_features/wallet/as-owner'
import { useOwnerAct } from '@/app/_features/wallet/use-owner-act'
import type { Deployment, HeldCalls, OpenItem } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { formatUtc } from '@/app/_ui/format'
import { Dialog } from '@/app/_ui/overlays/dialog'
import { openItemTexts } from './texts'

const texts = openItemTexts.resume

/** Shows the unknown calls and the next call, and then lifts the hold. */
export function ResumeCallsButton({ deployment: { id, owner }, item }: { deployment: Pick<Deployment, 'id' | 'owner'>; item: OpenItem }) {
  const { account } = useWallet()
  const [held, setHeld] = useState<HeldCalls>()
  const review = useMutation(
    async () => {
      if (account) setHeld(await asOwner(account, () => callApi(routes.reviewHeldCalls, { params: { id } })))
    },
    { onError: toastProblem(texts.reviewFailed) },
  )
  const body = { runId: item.runId, slot: item.slot, resume: true } as const
  const resume = () => callApi(routes.dismissOpenItems, { params: { id }, body }).finally(() => void refreshQueries('deployments'))
  const { onClick, busy, disabledReason } = useOwnerAct(owner, resume, texts)
  return (
    <>
      <Button size="sm" variant="primary" busy={busy || review.busy} disabledReason={disabledReason} onClick={() => void review.run()}>
        {texts.button}
      </Button>
      <Dialog
        open={held !== undefined}
        onOpenChange={() => setHeld(undefined)}
        title={texts.title}
        text={<p className="wrap-anywhere max-h-48 overflow-y-auto">{held?.next.join(' ')}</p>}
        confirm={texts.button}
        onConfirm={onClick}
      >
        {held && held.total > 0 && (
          <section className="text-xs">
            <h3 className="font-strong">{texts.unknown(held.unknown.length, held.total)}</h3>
            <ul className="mt-1 max-h-48 overflow-y-auto">
              {held.unknown.map(({ chain, runId, slot, summary, timeMs, delivered }) => (
                <li key={`${chain}/${runId}/${slot}`} className="wrap-anywhere border-line border-t py-1.5">
                  {summary}
                  <div className="text-ink-3">{delivered ? formatUtc(timeMs) : texts.reverted(formatUtc(timeMs))}</div>
                </li>
              ))}
            </ul>
          </section>
        )}
      </Dialog>
    </>
  )
}
