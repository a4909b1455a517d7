'use client'
import { createContext, type ReactNode, useContext, useMemo, useRef, useState } from 'react'
import type { BrickLayout } from '@/app/_graph/brick-layout'
import { type ZoneOutline, zonesOf } from '@/app/_graph/zones'
import { boxesOf, groupBoxes } from '../edit/layout/group-frame'
import { moveParts } from '../edit/layout/move-parts'
import { useEditor } from '../state/context'
import { type BrickNode, FlowElementCache, LARGE_GRAPH_BRICKS, type WireEdge } from './flow-elements'
import { useBrickLayouts } from './nodes/brick-layouts-context'
import { bricksHiddenByGroups, type GroupNode, NoteGroupCache, type NoteNode, rerouteCollapsedEdges } from './note-group-nodes'
import { useIsZoomedOut } from './overview/use-overview'
import { placeCaptions } from './place-captions'

/** What the canvas renders for a graph: faces, React Flow’s nodes and edges, and the zones behind them. */
export interface CanvasElements {
  brickLayouts: ReadonlyMap<string, BrickLayout>
  nodes: BrickNode[]
  edges: WireEdge[]
  /** Groups are rendered behind the bricks. */
  groups: GroupNode[]
  notes: NoteNode[]
  zoneOutlines: ZoneOutline[]
}

const CanvasElementsContext = createContext<CanvasElements | undefined>(undefined)
// Zones have their own context, because a drag changes the elements on every step but rarely changes a zone.
const ZoneOutlinesContext = createContext<readonly ZoneOutline[] | undefined>(undefined)

/** Computes the canvas elements of the editor’s graph, and provides them to its children. */
export function CanvasElementsProvider({ children }: { children: ReactNode }) {
  const settled = useEditor((state) => state.history.present)
  const moving = useEditor((state) => state.moving)
  const graph = useMemo(() => (moving ? moveParts(settled, moving).graph : settled), [settled, moving])
  const far = useIsZoomedOut()
  // Zones and wires are expensive in a large graph. During a drag while zoomed in, zones are not updated, and each affected wire routes
  // itself.
  const throttled = settled.nodes.length > LARGE_GRAPH_BRICKS && !far ? settled : graph
  const compiled = useEditor((state) => state.compiled)
  const selection = useEditor((state) => state.selection)
  const wires = useEditor((state) => state.wires)
  const brickLayouts = useBrickLayouts()
  const [drafter] = useState(() => new FlowElementCache())
  const [parts] = useState(() => new NoteGroupCache())
  const throttledGroupBoxes = useMemo(() => groupBoxes(throttled, brickLayouts), [throttled, brickLayouts])
  const hidden = useMemo(() => bricksHiddenByGroups(throttledGroupBoxes), [throttledGroupBoxes])
  const boxes = useMemo(
    () => (throttled === graph ? throttledGroupBoxes : groupBoxes(graph, brickLayouts)),
    [throttled, graph, brickLayouts, throttledGroupBoxes],
  )
  const every = useMemo(() => drafter.nodesOf(graph, brickLayouts, selection), [drafter, graph, brickLayouts, selection])
  const nodes = useMemo(() => (hidden.size === 0 ? every : every.filter(({ id }) => !hidden.has(id))), [every, hidden])
  const wired = useMemo(
    () => drafter.edgesOf(throttled, brickLayouts, wires, compiled),
    [drafter, throttled, brickLayouts, wires, compiled],
  )
  const edges = useMemo(() => rerouteCollapsedEdges(wired, boxes), [wired, boxes])
  const notes = useMemo(() => parts.notesOf(graph, selection), [parts, graph, selection])
  const groups = useMemo(() => parts.groupsOf(boxes, selection, compiled.worst), [parts, boxes, selection, compiled])
  const shown = useRef<ZoneOutline[]>([])
  const zoneOutlines = useMemo(() => {
    const zones = zonesOf(throttled, brickLayouts, hidden)
    const isLarge = throttled.nodes.length > LARGE_GRAPH_BRICKS
    const routes = isLarge ? [] : edges.map(({ data }) => data?.points ?? [])
    const next = isLarge ? zones : placeCaptions(zones, routes, [...boxesOf(throttled, brickLayouts).values()])
    // Most moves leave the zones unchanged, and a large zone is expensive to paint.
    if (JSON.stringify(next) !== JSON.stringify(shown.current)) shown.current = next
    return shown.current
  }, [throttled, brickLayouts, hidden, edges])
  const elements = useMemo(
    () => ({ brickLayouts, nodes, edges, groups, notes, zoneOutlines }),
    [brickLayouts, nodes, edges, groups, notes, zoneOutlines],
  )
  return (
    <ZoneOutlinesContext value={zoneOutlines}>
      <CanvasElementsContext value={elements}>{children}</CanvasElementsContext>
    </ZoneOutlinesContext>
  )
}

function requireContext<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('The drawing needs a CanvasElementsProvider around it.')
  return value
}

/** Returns the canvas elements of the current graph. They change on every step of a drag. */
export const useCanvasElements = (): CanvasElements => requireContext(useContext(CanvasElementsContext))

/** The zones behind the bricks. */
export const useZoneOutlines = (): readonly ZoneOutline[] => requireContext(useContext(ZoneOutlinesContext))
