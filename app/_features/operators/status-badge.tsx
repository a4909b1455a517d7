import type { NodeOperator } from '@/app/_schemas'
import { Badge } from '@/app/_ui/display/badge'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { operatorsTexts as texts } from './texts'

/** Whether an operator’s node is connected. */
export function StatusBadge({ isOnline, seenMs, bannedMs }: Pick<NodeOperator, 'isOnline' | 'seenMs' | 'bannedMs'>) {
  if (bannedMs) return <Badge tone="bad">{texts.statuses.banned}</Badge>
  if (isOnline) return <Badge tone="ok">{texts.statuses.online}</Badge>
  return seenMs === null ? <Badge tone="idle">{texts.statuses.never}</Badge> : <Badge tone="warn">{texts.statuses.offline}</Badge>
}

/** When an operator’s node last polled. */
export const LastSeen = ({ seenMs }: Pick<NodeOperator, 'seenMs'>) =>
  seenMs === null ? <span className="text-ink-3">{texts.never}</span> : <TimeAgo atMs={seenMs} />
