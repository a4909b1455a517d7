import { CircleAlert, CircleHelp, Info, TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { cx } from '@/app/_ui/cx'

const TONES = {
  bad: { Icon: CircleAlert, box: 'bg-bad-soft', icon: 'text-bad' },
  warn: { Icon: TriangleAlert, box: 'bg-warn-soft', icon: 'text-warn' },
  ask: { Icon: CircleHelp, box: 'bg-accent-soft', icon: 'text-accent' },
  info: { Icon: Info, box: 'bg-hover', icon: 'text-ink-3' },
}

/** A fault, a doubt, a question or a note, with the buttons that answer it. */
export function Notice({
  tone,
  title,
  actions,
  children,
}: {
  tone: keyof typeof TONES
  title?: string
  actions?: ReactNode
  children?: ReactNode
}) {
  const { Icon, box, icon } = TONES[tone]
  return (
    <div role={tone === 'bad' ? 'alert' : undefined} className={cx('flex shrink-0 gap-2 rounded-2 px-2.5 py-2 text-xs', box)}>
      <Icon size={14} aria-hidden="true" className={cx('mt-0.5 shrink-0', icon)} />
      <div className="flex min-w-0 flex-1 flex-col gap-1 wrap-anywhere">
        {title && <p className="font-strong">{title}</p>}
        {children}
        {actions && <div className="mt-0.5 flex flex-wrap gap-1.5 empty:hidden">{actions}</div>}
      </div>
    </div>
  )
}
