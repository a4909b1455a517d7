import { Hourglass } from 'lucide-react'
import { capitaliseReason } from '@/app/_features/runs/reason-text'
import type { Deployment } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatCount } from '@/app/_ui/format'
import { formatCapped } from '@/engine/core'
import { deploymentTexts } from '../texts'
import { Notice } from './notice'

const texts = deploymentTexts.queue

/** The length of a deployment’s queue, its oldest item, and what that waits for. A queue is only a warning once it is delayed. */
export function QueueNotice({ deployment: { health, firstQueuedRun: first, notices } }: { deployment: Deployment }) {
  if (!health.queue) return null
  const { count, oldestMs } = health.queue
  const isDelayed = health.problem?.cause === 'queue_delayed' || notices.some(({ code }) => code === 'queue_delayed')
  return (
    <Notice
      icon={<Hourglass size={14} />}
      isNeutral={!isDelayed}
      lead={texts.lead(formatCapped(count), isDelayed)}
      action={first && <TextLink href={`/runs/${first.id}`}>{texts.next(formatCount(first.number))}</TextLink>}
    >
      {texts.oldest} <TimeAgo atMs={oldestMs} />. {first?.reason ? capitaliseReason(first.reason) : texts.inOrder}
    </Notice>
  )
}
