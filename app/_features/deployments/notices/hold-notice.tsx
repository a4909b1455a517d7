'use client'
import { ShieldAlert } from 'lucide-react'
import { useState } from 'react'
import type { Deployment, HeldValue } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatUtc } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { holdTexts as texts } from './hold-texts'
import { Notice } from './notice'

const AcceptSheet = lazyComponent(() => import('./accept-sheet').then(({ AcceptSheet }) => AcceptSheet), { rare: true })

interface Props {
  deployment: Deployment
  held: HeldValue
  /** The deployment’s workflow, if the user may edit it. */
  workflowId: string | undefined
}

/** A value that the deployment holds, and the way to accept it. */
export function HoldNotice({ deployment, held, workflowId }: Props) {
  const [isAccepting, setAccepting] = useState(false)
  const { value, reference, sinceMs, releaseMs, isAccepted } = held
  const canAccept = !isAccepted && deployment.role !== 'viewer'
  return (
    <>
      <Notice
        icon={<ShieldAlert size={14} />}
        lead={texts.lead}
        action={
          <>
            <TimeAgo atMs={sinceMs} className="text-ink-2" />
            {canAccept && (
              <Button size="sm" onClick={() => setAccepting(true)}>
                {texts.accept}
              </Button>
            )}
          </>
        }
      >
        {texts.jump(formatNumber(value, { among: [reference] }), formatNumber(reference, { among: [value] }))}{' '}
        {isAccepted ? texts.accepted : releaseMs === null ? texts.untilAccepted : texts.untilReleased(formatUtc(releaseMs))}
      </Notice>
      {isAccepting && <AcceptSheet {...{ deployment, held, workflowId }} onOpenChange={setAccepting} />}
    </>
  )
}
