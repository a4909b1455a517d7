import { ChevronRight } from 'lucide-react'
import type { ReactNode } from 'react'

/** The sheet lists up to this many things of one kind. It counts or folds more. */
export const MAX_LISTED = 3

/** A list that is hidden until its summary is opened. */
export function Folded({ summary, className = '', children }: { summary: string; className?: string; children: ReactNode }) {
  return (
    <details className={`group/folded text-xs ${className}`}>
      <summary className="flex w-fit cursor-pointer list-none items-center gap-1 rounded-1 py-1 text-ink-2 hover:text-ink pointer-coarse:py-3 [&::-webkit-details-marker]:hidden">
        <ChevronRight size={14} aria-hidden="true" className="shrink-0 text-ink-3 group-open/folded:rotate-90" />
        {summary}
      </summary>
      {children}
    </details>
  )
}
