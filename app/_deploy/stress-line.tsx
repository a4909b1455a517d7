'use client'
import { useMemo } from 'react'
import { StressVerdict } from '@/app/_stress/stress-verdict'
import { stressTexts } from '@/app/_stress/texts'
import { useStressTest } from '@/app/_stress/use-stress-test'
import { Badge } from '@/app/_ui/badge'
import { Button } from '@/app/_ui/button'
import { bricks } from '@/bricks'
import { catalogueOf, compile, dependsOnOneSource, type Graph } from '@/engine/core'

const catalogue = catalogueOf(bricks)

/** The outcome of the stress test, which runs when the sheet opens. It informs, and does not prevent a deployment. */
export function StressLine({ graph, onOpen }: { graph: Graph; onOpen: (() => void) | undefined }) {
  const { test } = useStressTest(graph)
  const hasOneSource = useMemo(() => {
    const { compiled } = compile(graph, catalogue)
    return compiled !== undefined && dependsOnOneSource(compiled, catalogue)
  }, [graph])
  return (
    <section
      aria-label={stressTexts.title}
      className="flex items-center gap-3 border-line border-t px-4 py-3 text-xs first:border-t-0 md:px-6"
    >
      <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 gap-y-1 [overflow-wrap:anywhere]">
        <h3 className="font-strong text-sm">{stressTexts.title}</h3>
        <StressVerdict test={test} />
        {hasOneSource && (
          <Badge tone="warn" title={stressTexts.oneSourceRisk}>
            {stressTexts.oneSource}
          </Badge>
        )}
      </div>
      {onOpen && (
        <Button size="sm" variant="ghost" className="shrink-0" onClick={onOpen}>
          {stressTexts.details}
        </Button>
      )}
    </section>
  )
}
