import { Check, ChevronDown, CircleDashed, Loader, Minus, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { cx } from '@/app/_ui/cx'
import type { StageView } from '@/engine/core'
import { formatRunSeconds } from '../figures'
import { runTexts } from '../texts'
import type { Progress } from './progress'

const STATES: Record<StageView['state'], { Icon: typeof Check; colour: string }> = {
  done: { Icon: Check, colour: 'bg-ok-soft text-ok' },
  running: { Icon: Loader, colour: 'bg-accent-soft text-accent' },
  failed: { Icon: X, colour: 'bg-bad-soft text-bad' },
  spared: { Icon: Minus, colour: 'bg-hover text-ink-3' },
  waiting: { Icon: CircleDashed, colour: 'bg-hover text-ink-3' },
}

interface StepProps {
  title: string
  badge?: ReactNode
  summary?: ReactNode
  progress: Progress
  /** Its width in the row, and the margins that its strands cross. */
  className: string
  children: ReactNode
}

/** One column of the picture. Its content is centred vertically, so that the strands of all columns meet on one axis. */
export function Step({ title, badge, summary, progress: { state, tookMs }, className, children }: StepProps) {
  const { Icon, colour } = STATES[state]
  return (
    <section aria-label={title} className={cx('group/step flex min-w-0 flex-col', className)}>
      <ChevronDown size={16} aria-hidden="true" className="mx-auto my-2 text-ink-3 group-first/step:hidden xl:hidden" />
      <header className="mb-2 grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-2 xl:mb-4">
        <span className={cx('grid size-5 place-items-center rounded-full', colour)}>
          <Icon size={12} strokeWidth={2.5} role="img" aria-label={runTexts.stageState[state]} />
        </span>
        <div className="flex items-center gap-2">
          <h2 className="truncate font-strong text-md">{title}</h2>
          {badge}
          {tookMs !== undefined && (
            <span className="ml-auto whitespace-nowrap text-2xs text-ink-3 tabular-nums">{runTexts.took(formatRunSeconds(tookMs))}</span>
          )}
        </div>
        <p className="col-start-2 text-ink-2 text-xs first-letter:uppercase xl:h-lh xl:truncate">{summary}</p>
      </header>
      <div className="flex flex-1 flex-col justify-center">
        <div className="relative">{children}</div>
      </div>
    </section>
  )
}

/** The placeholder of an empty step, which says why it is empty. */
export const Placeholder = ({ children }: { children: ReactNode }) => (
  <div className="wrap-anywhere rounded-3 border border-line-strong border-dashed px-4 py-3 text-ink-2 text-xs">{children}</div>
)
