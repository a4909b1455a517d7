'use client'
import { Panel, ReactFlow, ReactFlowProvider, SelectionMode } from '@xyflow/react'
import '@xyflow/react/dist/base.css'
import './canvas.css'
import './parts.css'
import { memo, type ReactNode, useId, useMemo, useState } from 'react'
import { useMediaQuery } from '@/app/_ui/use-media-query'
import { useEditor } from '../state/context'
import { cardTexts } from '../texts/cards'
import { CardsLayer } from './cards-layer'
import { CanvasElementsProvider, useCanvasElements } from './elements-context'
import { MIN_ZOOM } from './fit-viewport'
import type { WireEdge } from './flow-elements'
import { GridBackground } from './grid-background'
import { GroupNodeView } from './groups/group-node'
import { LabelsLayer } from './labels-layer'
import { Minimap } from './minimap'
import { BrickNodeView } from './nodes/brick-node'
import type { CanvasNode } from './note-group-nodes'
import { NoteNodeView } from './notes/note-node'
import { Overview } from './overview/overview'
import { useIsLargeGraph, useIsZoomedOut } from './overview/use-overview'
import { useOverviewEvents } from './overview/use-overview-events'
import { SelectionBar } from './selection-bar'
import { showsMinimap } from './shows-minimap'
import { useCanvasEvents } from './use-canvas-events'
import { ConnectionLine } from './wires/connection-line'
import { SpliceHint } from './wires/splice-hint'
import { WireEdgeView } from './wires/wire-edge'
import { WiringHint } from './wires/wiring-hint'
import { ZonesLayer } from './zones-layer'
import { ZoomBar } from './zoom-bar'

const nodeTypes = { brick: BrickNodeView, note: NoteNodeView, frame: GroupNodeView }
const edgeTypes = { wire: WireEdgeView }
const NO_WIRES: WireEdge[] = []
/** Only the middle button pans. React Flow suppresses the context menu if the right one does. */
const PAN_BUTTONS = [1]

/** The canvas: bricks, wires, zones and cards. Everything that changes the graph goes through the store. */
export function Canvas({ still }: { still?: ReactNode }) {
  return (
    <ReactFlowProvider>
      <CanvasElementsProvider>
        <Flow still={still} />
      </CanvasElementsProvider>
    </ReactFlowProvider>
  )
}

function Flow({ still }: { still: ReactNode }) {
  const readOnly = useEditor((state) => state.readOnly)
  const { nodes: bricks, edges, groups, notes } = useCanvasElements()
  const nodes = useMemo<CanvasNode[]>(() => [...groups, ...bricks, ...notes], [groups, bricks, notes])
  // The overview paints bricks and wires. Notes and groups are few, so they remain React Flow nodes.
  const notesAndGroups = useMemo<CanvasNode[]>(() => [...groups, ...notes], [groups, notes])
  const touch = useMediaQuery('(pointer: coarse)')
  const handlers = useCanvasEvents(readOnly)
  const keysId = useId()
  const large = useIsLargeGraph()
  const isZoomedOut = useIsZoomedOut()
  const [isViewFitted, setOpened] = useState(false)
  const [painted, setPainted] = useState(false)
  // A large graph opens as an overview, because the initial viewport, before it is fitted, should never be rendered.
  const overview = large && (isZoomedOut || !isViewFitted)
  const { handlers: overviewHandlers, frame } = useOverviewEvents(readOnly)
  return (
    <ReactFlow<CanvasNode, WireEdge>
      aria-label={cardTexts.canvas}
      id={`${keysId}flow`}
      aria-describedby={keysId}
      tabIndex={0}
      nodes={overview ? notesAndGroups : nodes}
      edges={overview ? NO_WIRES : edges}
      nodeTypes={nodeTypes}
      edgeTypes={edgeTypes}
      {...handlers}
      {...(overview ? overviewHandlers : {})}
      onInit={() =>
        requestAnimationFrame(() => {
          handlers.onInit()
          setOpened(true)
        })
      }
      connectionLineComponent={ConnectionLine}
      connectionRadius={26}
      onlyRenderVisibleElements
      deleteKeyCode={null}
      disableKeyboardA11y
      selectionMode={SelectionMode.Partial}
      selectionOnDrag={!touch}
      panOnDrag={touch ? true : PAN_BUTTONS}
      panOnScroll
      zoomOnDoubleClick={false}
      multiSelectionKeyCode={['Shift', 'Meta', 'Control']}
      selectionKeyCode={null}
      nodesDraggable={!readOnly}
      nodesConnectable={!readOnly}
      edgesReconnectable={!readOnly}
      reconnectRadius={14}
      elementsSelectable
      snapToGrid
      snapGrid={[8, 8]}
      minZoom={large ? MIN_ZOOM.large : MIN_ZOOM.small}
      maxZoom={2}
      proOptions={{ hideAttribution: true }}
    >
      <p id={keysId} className="sr-only">
        {cardTexts.canvasKeys}
      </p>
      <Layers overview={overview} settled={isViewFitted} onPainted={setPainted} />
      {still && overview && !painted && <div className="pointer-events-none absolute inset-0 z-panel">{still}</div>}
      {frame && (
        <div
          aria-hidden="true"
          className="react-flow__selection pointer-events-none absolute z-brick"
          style={{ left: frame.x, top: frame.y, width: frame.width, height: frame.height }}
        />
      )}
    </ReactFlow>
  )
}

/** The layers below and above the bricks. They are a memoised component, so that moving a brick does not re-render them. */
const Layers = memo(function Layers({
  overview,
  settled,
  onPainted,
}: {
  overview: boolean
  settled: boolean
  onPainted: (painted: true) => void
}) {
  const minimap = useEditor(showsMinimap)
  return (
    <>
      {overview ? (
        <Overview settled={settled} onPainted={onPainted} />
      ) : (
        <>
          <GridBackground />
          <ZonesLayer />
        </>
      )}
      <LabelsLayer />
      <CardsLayer />
      <SpliceHint />
      <WiringHint />
      <SelectionBar />
      <Panel position="bottom-left" className="max-md:hidden">
        <ZoomBar />
      </Panel>
      {minimap && <Minimap />}
    </>
  )
})
