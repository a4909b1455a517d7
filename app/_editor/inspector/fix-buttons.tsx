'use client'
import { WandSparkles } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import type { Diagnostic, Fix } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { useEditor } from '../state/context'
import { useFix } from '../use-fix'
import { useOfferedFixes } from '../use-offered-fixes'

/** The one-click fixes of the compiler’s diagnostics. */
export function ProblemFixes({ diagnostics, className }: { diagnostics: readonly Diagnostic[]; className: string }) {
  return <FixButtons fixes={useOfferedFixes(diagnostics)} className={className} />
}

/** A button for each one-click fix. Renders nothing if the graph is read-only. */
export function FixButtons({ fixes, className }: { fixes: readonly Fix[]; className?: string }) {
  const fix = useFix()
  const readOnly = useEditor((state) => state.readOnly)
  if (fixes.length === 0 || readOnly) return null
  return (
    <div className={cx('flex min-w-0 flex-wrap gap-1.5', className)}>
      {fixes.map((one) => (
        <Button
          key={JSON.stringify(one)}
          size="sm"
          className="max-w-full text-accent"
          icon={<WandSparkles size={13} aria-hidden="true" className="shrink-0" />}
          title={one.title}
          onClick={() => fix(one)}
        >
          <span className="truncate">{one.title}</span>
        </Button>
      ))}
    </div>
  )
}
