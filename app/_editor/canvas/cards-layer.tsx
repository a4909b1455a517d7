'use client'
import { ViewportPortal } from '@xyflow/react'
import { Blocks, CircleAlert, Globe, Lock, TriangleAlert, WandSparkles } from 'lucide-react'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { TextLink } from '@/app/_ui/controls/text-link'
import type { Diagnostic } from '@/engine/core'
import { docsHref } from '../../_ui/docs-href'
import { leaderLine } from '../edit/layout/leader-line'
import { roundPath } from '../edit/layout/route'
import { reachOf } from '../edit/reach'
import { summariseGraph } from '../edit/summary'
import { useChainName } from '../show/use-chains'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'
import { cardTexts } from '../texts/cards'
import { useFix } from '../use-fix'
import { useOfferedFixes } from '../use-offered-fixes'
import { useZoneOutlines } from './elements-context'
import { useBrickLayouts } from './nodes/brick-layouts-context'

const WIDTH = 404
const TOP_GAP = 52

/** The two cards below the bricks: the most urgent problem, with a line to its brick, and the “In words” summary. */
export function CardsLayer() {
  const brickLayouts = useBrickLayouts()
  const zoneOutlines = useZoneOutlines()
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const compiled = useEditor((state) => state.compiled)
  const selection = useEditor((state) => state.selection)
  const n = useEditor((state) => state.dry.n)
  // A user who follows the guide already knows that the workflow is incomplete.
  const isGuideOpen = useEditor((state) => state.guide !== undefined)
  const nameChain = useChainName()
  const sentences = useMemo(() => summariseGraph(graph, catalogue, compiled, n, nameChain), [graph, catalogue, compiled, n, nameChain])
  if (graph.nodes.length === 0) return null
  const left = Math.min(...zoneOutlines.map(({ box }) => box.x), ...graph.nodes.map(({ position }) => position.x)) + 12
  const bottom = Math.max(
    ...zoneOutlines.map(({ caption }) => caption.y),
    ...graph.nodes.map(({ id, position }) => position.y + (brickLayouts.get(id)?.height ?? 0)),
  )
  const { diagnostics } = compiled.result
  const shownDiagnostic = isGuideOpen
    ? undefined
    : (diagnostics.find(({ node }) => node !== undefined && selection.has(node)) ??
      diagnostics.find(({ severity }) => severity === 'error') ??
      diagnostics[0])
  const top = bottom + TOP_GAP
  return (
    <ViewportPortal>
      {shownDiagnostic && (
        <ProblemCard
          diagnostic={shownDiagnostic}
          ordinal={diagnostics.indexOf(shownDiagnostic) + 1}
          total={diagnostics.length}
          left={left}
          top={top}
        />
      )}
      {!isGuideOpen && sentences.length > 0 && (
        <SummaryCard sentences={sentences} left={shownDiagnostic ? left + WIDTH + 16 : left} top={top} />
      )}
    </ViewportPortal>
  )
}

function ProblemCard({
  diagnostic,
  ordinal,
  total,
  left,
  top,
}: {
  diagnostic: Diagnostic
  ordinal: number
  total: number
  left: number
  top: number
}) {
  const brickLayouts = useBrickLayouts()
  const nodes = useEditor((state) => state.history.present.nodes)
  const node = nodes.find(({ id }) => id === diagnostic.node)
  const fix = useFix()
  // The card has no room for alternatives.
  const [offered] = useOfferedFixes([{ ...diagnostic, choices: [] }])
  const brickLayout = node && brickLayouts.get(node.id)
  const warning = diagnostic.severity === 'warning'
  const Icon = warning ? TriangleAlert : CircleAlert
  const port = brickLayout?.ports.find(({ id }) => id === diagnostic.port)
  const atY = node ? node.position.y + (port?.side === 'left' ? port.y : 24) : 0
  const boxes = nodes.map(({ id, position }) => ({
    ...position,
    width: brickLayouts.get(id)?.width ?? 0,
    height: brickLayouts.get(id)?.height ?? 0,
  }))
  const leaderPoints =
    node && node.position.x - left < 600
      ? leaderLine({ x: node.position.x - (port?.side === 'left' ? 8 : 0), y: atY }, { x: left, y: top, width: WIDTH }, boxes)
      : undefined
  return (
    <>
      {leaderPoints && (
        <svg className="pointer-events-none absolute overflow-visible" width={1} height={1} aria-hidden="true">
          <path d={roundPath(leaderPoints, 4)} fill="none" stroke={warning ? 'var(--state-warn)' : 'var(--state-bad)'} strokeWidth={1.25} />
        </svg>
      )}
      <section aria-label={editorTexts.panel.problems} className="canvas-card nopan nodrag" style={{ left, top, width: WIDTH }}>
        <header className="flex items-center gap-2.5">
          <Icon size={15} aria-hidden="true" className={warning ? 'shrink-0 text-warn' : 'shrink-0 text-bad'} />
          <h3 className="min-w-0 flex-1 truncate font-strong text-sm">{brickLayout?.title ?? editorTexts.panel.problems}</h3>
          {total > 1 && <span className="text-2xs text-ink-3">{cardTexts.nthOf(ordinal, total)}</span>}
          <TextLink href={docsHref(diagnostic.code)} className="figures font-normal text-2xs">
            {diagnostic.code}
          </TextLink>
        </header>
        <p className="mt-1.5 ml-6 text-ink-2 text-xs">{diagnostic.message}</p>
        {offered && (
          <div className="mt-2.5 ml-6">
            <Button size="sm" icon={<WandSparkles size={13} aria-hidden="true" />} onClick={() => fix(offered)} className="text-accent">
              {offered.title}
            </Button>
          </div>
        )}
      </section>
    </>
  )
}

function SummaryCard({ sentences, left, top }: { sentences: readonly string[]; left: number; top: number }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const permissions = useEditor((state) => state.compiled.result.compiled?.permissions)
  const reach = reachOf(graph, catalogue, permissions)
  return (
    <section className="canvas-card nopan nodrag" style={{ left, top, width: WIDTH }}>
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
