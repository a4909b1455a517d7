'use client'
import { Send } from 'lucide-react'
import { callApi, routes } from '@/app/_client/api'
import { useOwnerAct } from '@/app/_features/wallet/use-owner-act'
import type { Run } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { formatUtc } from '@/app/_ui/format'
import { useNow } from '@/app/_ui/use-now'
import { MAX_EFFECT_AGE_MS } from '@/engine/core'
import { runTexts } from './texts'

const texts = runTexts.effects

interface Props {
  run: Pick<Run, 'id' | 'owner'>
  step: string
  /** When the effect became due, in Unix ms: the time of the run’s observations, or of the result that it follows. */
  observedMs: number
  /** Set if the run’s reports wait for this upload: it is of no use once they have expired. */
  validityMs: number | undefined
}

/** Lets the owner resend an effect (a message or an upload) that has failed for good. */
export function ResendEffectButton({ run: { id, owner }, step, observedMs, validityMs }: Props) {
  const nowMs = useNow()
  const act = useOwnerAct(owner, () => callApi(routes.resendEffect, { params: { id, step } }), {
    done: texts.resent,
    failed: texts.resendFailed,
  })
  const isExpired = nowMs !== undefined && nowMs > observedMs + MAX_EFFECT_AGE_MS
  const untilMs = validityMs === undefined ? undefined : observedMs + validityMs
  const isTooLate = untilMs !== undefined && nowMs !== undefined && nowMs > untilMs
  const expiry = untilMs === undefined ? undefined : (isTooLate ? texts.reportsExpired : texts.reportsValid)(formatUtc(untilMs))
  return (
    <div className="mt-1">
      {expiry && <p className="mb-1.5 text-ink-2">{expiry}</p>}
      <Button
        size="sm"
        icon={<Send size={14} aria-hidden="true" />}
        {...act}
        disabledReason={isTooLate ? expiry : isExpired ? texts.expired : act.disabledReason}
      >
        {runTexts.control.resend}
      </Button>
    </div>
  )
}
