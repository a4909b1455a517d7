'use client'
import { EdgeLabelRenderer, useStore } from '@xyflow/react'
import { useMemo } from 'react'
import { type Catalogue, portLabel } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { agreedValue, outlierNote, traceOf, wasJudged } from '../dry-run/view'
import { type Label, linesOf, placeLabels } from '../edit/layout/label-positions'
import { valueNameOf } from '../frequency/condition-subject'
import { useSs58Prefix } from '../show/use-chains'
import { formatPortValue } from '../show/values'
import { useEditor } from '../state/context'
import type { CompletedDryRun } from '../state/dry-run'
import { cardTexts } from '../texts/cards'
import { useCanvasElements } from './elements-context'
import { captionBox } from './fit-viewport'
import { LARGE_GRAPH_BRICKS, OVERVIEW_ZOOM, type WireEdge } from './flow-elements'
import { sourceOf } from './nodes/brick-outcome'

/** Half the drawn width of a ribbon (a wire with one strand per worker) and of a single wire, px. */
const WIRE_HALF_WIDTH = { ribbon: 12, wire: 1 }

/** Above this many bricks, labels are hidden during a drag. */
const MAX_BRICKS_FOR_LIVE_LABELS = 30

/** Labels each wire with the value that it carried in the last dry run. */
export function LabelsLayer() {
  const run = useEditor((state) => state.dry.run)
  const seenBy = useEditor((state) => state.dry.seenBy)
  const catalogue = useEditor((state) => state.catalogue)
  const prefix = useSs58Prefix()
  const isZoomedOut = useStore((state) => state.transform[2] < OVERVIEW_ZOOM)
  const moving = useEditor((state) => state.moving !== undefined)
  const { edges, nodes, zoneOutlines } = useCanvasElements()
  // Placing many labels takes longer than one step of a drag.
  const isDeferred = moving && nodes.length > MAX_BRICKS_FOR_LIVE_LABELS
  const placedLabels = useMemo(() => {
    if (run.state !== 'done' || isZoomedOut || isDeferred || nodes.length > LARGE_GRAPH_BRICKS) return []
    return placeLabels(
      edges.flatMap((edge) => labelOf(edge, run, catalogue, seenBy, prefix)),
      {
        wires: new Map(edges.flatMap(({ id, data }) => (data ? [[id, data.points] as const] : []))),
        edges: zoneOutlines.flatMap(({ outlines }) => outlines.flatMap((outline) => linesOf([...outline, ...outline.slice(0, 1)]))),
        boxes: [
          ...nodes.map(({ position, data: { brickLayout } }) => ({ ...position, width: brickLayout.width, height: brickLayout.height })),
          ...zoneOutlines.map(captionBox),
        ],
      },
    )
  }, [run, catalogue, seenBy, prefix, isZoomedOut, isDeferred, edges, nodes, zoneOutlines])
  if (placedLabels.length === 0) return null
  return (
    <EdgeLabelRenderer>
      {placedLabels.map(({ wire, text, at, nth }) => (
        <span
          key={`${wire}/${nth}`}
          className={cx('wire-pill figures', nth > 0 && 'text-bad')}
          style={{ transform: `translate(-50%,-50%) translate(${at.x}px,${at.y}px)` }}
        >
          {text}
        </span>
      ))}
    </EdgeLabelRenderer>
  )
}

/** Returns the label for the value that a wire carried, or none if the wire only signals a run. */
function labelOf(
  { id, data }: WireEdge,
  { graph, result }: CompletedDryRun,
  catalogue: Catalogue,
  seenBy: string | undefined,
  prefix: number | undefined,
): Label[] {
  if (!data) return []
  const { wire, points, type, perWorker } = data
  const { node, port } = sourceOf(graph, wire.from)
  if (perWorker && seenBy === undefined) {
    const hasRun = result.observations.some(({ traces }) => traces[node]?.state === 'ok')
    if (!wasJudged(result) || !hasRun || result.quorum.got === 0) return []
    const note = outlierNote(result)
    return [
      {
        wire: id,
        points,
        reach: WIRE_HALF_WIDTH.ribbon,
        texts: [cardTexts.alike(result.quorum.got), ...(note === undefined ? [] : [note])],
      },
    ]
  }
  const trace = traceOf(result, node, seenBy)
  const value = agreedValue(result)?.node === node ? result.agreed[node]?.[port] : trace?.outputs[port]
  if (value === undefined || (type === 'signal' && port === 'run')) return []
  const text =
    type === 'signal'
      ? portLabel(wire.from.port)
      : trace?.items
        ? cardTexts.items(trace.items.length)
        : formatPortValue(value, type, { short: true, prefix, name: valueNameOf({ node, port }, graph, catalogue) ?? port })
  return [{ wire: id, points, reach: perWorker ? WIRE_HALF_WIDTH.ribbon : WIRE_HALF_WIDTH.wire, texts: [text] }]
}
