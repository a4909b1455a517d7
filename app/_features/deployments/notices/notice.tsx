import type { ReactNode } from 'react'
import { cx } from '@/app/_ui/cx'

interface NoticeProps {
  icon: ReactNode
  lead: string
  /** The banner informs, and does not warn. */
  isNeutral?: boolean
  action?: ReactNode
  /** Shown below the first line. */
  details?: ReactNode
  children: ReactNode
}

/** A banner above the page: a few words that name a problem, then its explanation and an action. */
export function Notice({ icon, lead, isNeutral = false, action, details, children }: NoticeProps) {
  const [background, color] = isNeutral ? ['border border-line bg-panel', 'text-ink'] : ['bg-warn-soft', 'text-warn']
  return (
    <section
      role="status"
      className={cx('flex min-h-row flex-wrap items-center gap-x-2 gap-y-1 rounded-3 px-3 py-1.5 text-xs', background)}
    >
      <span aria-hidden="true" className={color}>
        {icon}
      </span>
      <span className={cx('font-medium', color)}>{lead}</span>
      <span className="min-w-0 flex-1 break-words text-ink-2 max-sm:basis-full">{children}</span>
      {action}
      {details}
    </section>
  )
}
