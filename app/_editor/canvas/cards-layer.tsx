'use client'
import { ViewportPortal } from '@xyflow/react'
import { Blocks, Globe, Lock } from 'lucide-react'
import { useMemo } from 'react'
import { boxesOf } from '../edit/layout/group-frame'
import { reachOf } from '../edit/reach'
import { summariseGraph } from '../edit/summary'
import { useChainName } from '../show/use-chains'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'
import { cardTexts } from '../texts/cards'
import { useZoneOutlines } from './elements-context'
import { useBrickLayouts } from './nodes/brick-layouts-context'
import { CARD_SIZE, isSummaryCardHidden, summaryCardBox } from './summary-card-box'

/** The “In words” card, below the first bricks. */
export function CardsLayer() {
  const brickLayouts = useBrickLayouts()
  const zoneOutlines = useZoneOutlines()
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const compiled = useEditor((state) => state.compiled)
  const n = useEditor((state) => state.dry.n)
  const isHidden = useEditor(isSummaryCardHidden)
  const nameChain = useChainName()
  const sentences = useMemo(() => summariseGraph(graph, catalogue, compiled, n, nameChain), [graph, catalogue, compiled, n, nameChain])
  // A workflow that cannot run yet would be described with gaps, or with the examples that replace its missing settings.
  if (!compiled.result.ok || sentences.length === 0 || isHidden) return null
  const { x, y } = summaryCardBox([...boxesOf(graph, brickLayouts).values()], zoneOutlines)
  return (
    <ViewportPortal>
      <SummaryCard sentences={sentences} left={x} top={y} />
    </ViewportPortal>
  )
}

function SummaryCard({ sentences, left, top }: { sentences: readonly string[]; left: number; top: number }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const permissions = useEditor((state) => state.compiled.result.compiled?.permissions)
  const reach = reachOf(graph, catalogue, permissions)
  return (
    <section className="canvas-card nopan nodrag" style={{ left, top, width: CARD_SIZE.width }}>
      <h3 className="font-strong text-sm">{cardTexts.inWords}</h3>
      <p className="mt-1.5 text-ink-2 text-xs leading-relaxed">{sentences.join(' ')}</p>
      {permissions && (
        <p className="mt-2 flex gap-4 text-ink-3 text-xs">
          <span title={permissions.hosts.join(', ')} className="inline-flex items-center gap-1.5">
            <Globe size={12} aria-hidden="true" />
            {editorTexts.hosts(reach.hosts)}
          </span>
          <span className="inline-flex items-center gap-1.5">
            <Blocks size={12} aria-hidden="true" />
            {cardTexts.contracts(reach.writes)}
          </span>
          <span title={permissions.secrets?.join(', ')} className="inline-flex items-center gap-1.5">
            <Lock size={12} aria-hidden="true" />
            {cardTexts.secrets(permissions.secrets?.length ?? 0)}
          </span>
        </p>
      )}
    </section>
  )
}
