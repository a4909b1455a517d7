import { useMemo, useState } from 'react'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { catalogue } from '@/engine/analysis/consequences'
import { type Graph, listExactCalls } from '@/engine/core'
import { describeSource } from '../../exact-call/describe-source'
import { ExactCallList } from '../../exact-call/exact-call-list'
import { exactCallTexts as texts } from '../../exact-call/texts'
import { brickTitle } from '../brick-title'
import type { LastDryRun } from '../checks/dry-run-check'

/** The calls that the signed version makes, argument by argument. Renders nothing if it only writes feeds. */
export function CallsSection({ graph, payloads }: { graph: Graph; payloads: LastDryRun['calls'] }) {
  const [nowMs] = useState(Date.now)
  const callers = useMemo(() => listExactCalls(graph, catalogue, nowMs, payloads), [graph, nowMs, payloads])
  const titleOf = (id: string) => brickTitle(graph, catalogue, id) ?? id
  if (callers.length === 0) return null
  return (
    <SheetSection title={texts.sheetTitle} hint={texts.sheetHint}>
      <section aria-label={texts.sheetTitle} className="flex flex-col gap-3">
        {callers.map(({ node, calls }) => (
          <div key={node}>
            {callers.length > 1 && (
              <h4 className="mb-1 text-ink-2 text-xs">
                {titleOf(node)} <span className="figures text-2xs text-ink-3">{node}</span>
              </h4>
            )}
            <ExactCallList calls={calls} sourceOf={(output) => describeSource(output, graph, catalogue)} />
          </div>
        ))}
      </section>
    </SheetSection>
  )
}
