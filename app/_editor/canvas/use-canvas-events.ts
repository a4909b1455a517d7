'use client'
import {
  type Connection,
  type EdgeChange,
  type FinalConnectionState,
  type NodeChange,
  type OnConnectStartParams,
  useReactFlow,
} from '@xyflow/react'
import { type DragEvent, type FocusEvent, type PointerEvent, type MouseEvent as ReactMouseEvent, useEffect, useMemo, useRef } from 'react'
import type { Point } from '@/app/_graph/geometry'
import { toast } from '@/app/_ui/overlays/toast'
import { findDefinition, type Wire } from '@/engine/core'
import { drawWire } from '../conditions/draw-wire'
import { candidatesFor, invalidWireReason } from '../edit/compatible'
import { expandGroupMoves } from '../edit/layout/group-frame'
import { wireToBrick, wireToPort } from '../edit/layout/port-on-brick'
import { withoutWire } from '../edit/wires'
import { BRICK_FILE_MIME, BRICK_MIME } from '../palette/brick-mime'
import { dropCustomBrick } from '../palette/drop-custom-brick'
import { allowFieldDrop, dropField } from '../response/drop-field'
import { useEditorStore } from '../state/context'
import type { PortEnd } from '../state/store'
import { editorTexts } from '../texts'
import { connectTexts } from '../texts/connect'
import { useCanvasElements } from './elements-context'
import type { WireEdge } from './flow-elements'
import type { CanvasNode } from './note-group-nodes'
import { useCanvasHandle } from './use-canvas-handle'
import { dropOnPort, graphContextOf } from './wires/drop-on-port'
import { portAt } from './wires/port-at'
import { useSplice } from './wires/use-splice'

/** Returns React Flow event handlers that turn canvas events into edits, selections and announcements. */
export function useCanvasEvents(readOnly: boolean) {
  const store = useEditorStore()
  const flow = useReactFlow()
  const elements = useCanvasElements()
  const elementsRef = useRef(elements)
  elementsRef.current = elements
  const splice = useSplice()
  /** The wire that is being reconnected. */
  const moving = useRef<Wire | undefined>(undefined)
  useCanvasHandle(elementsRef, readOnly)

  useEffect(() => {
    // If another user deletes a brick during a touch drag, its drag-end event never fires, so the drag is ended here.
    const handleTouchEnd = () =>
      queueMicrotask(() => {
        const state = store.getState()
        if (!state.moving) return
        state.drop()
        state.endUndoStep()
      })
    addEventListener('touchend', handleTouchEnd)
    addEventListener('touchcancel', handleTouchEnd)
    return () => {
      removeEventListener('touchend', handleTouchEnd)
      removeEventListener('touchcancel', handleTouchEnd)
    }
  }, [store])

  return useMemo(() => {
    const handleNodesChange = (changes: NodeChange<CanvasNode>[]) => {
      const state = store.getState()
      const positions = new Map<string, Point>()
      let dragEnded = false
      const selection = new Set(state.selection)
      for (const change of changes) {
        if (change.type === 'position' && change.position) positions.set(change.id, change.position)
        if (change.type === 'position' && change.dragging === false) dragEnded = true
        if (change.type === 'select') change.selected ? selection.add(change.id) : selection.delete(change.id)
      }
      if (changes.some(({ type }) => type === 'select')) state.select(selection, state.wires)
      if (positions.size > 0) state.drag(expandGroupMoves(state.history.present, elementsRef.current.brickLayouts, positions))
      if (dragEnded) state.drop()
      // A drop on a wire keeps the undo step open, because the brick is then spliced into the wire.
      if (dragEnded && state.carried?.over === undefined) state.endUndoStep()
      // An aborted drag never fires `onNodeDragStop`, so the dragged brick (`carried`) is cleared here.
      if (dragEnded) queueMicrotask(() => store.getState().carried && store.getState().set({ carried: undefined }))
    }
    const handleEdgesChange = (changes: EdgeChange<WireEdge>[]) => {
      const state = store.getState()
      const wires = new Set(state.wires)
      for (const change of changes) if (change.type === 'select') change.selected ? wires.add(change.id) : wires.delete(change.id)
      state.select(state.selection, wires)
    }
    /** Draws a wire, or moves the end of the `old` one. */
    const connectWire = ({ from, to }: Wire, old?: Wire) => {
      const state = store.getState()
      const reason = invalidWireReason(state.history.present, state.compiled.views, from, to)
      if (reason) refuse(reason)
      else drawWire(store, { from, to }, old)
    }
    const connectPorts = ({ source, sourceHandle, target, targetHandle }: Connection, old?: Wire) => {
      if (sourceHandle && targetHandle)
        connectWire({ from: { node: source, port: sourceHandle }, to: { node: target, port: targetHandle } }, old)
    }
    const brickAt = ({ x, y }: Point) =>
      elementsRef.current.nodes.findLast(
        ({ position, data: { brickLayout } }) =>
          x >= position.x && x <= position.x + brickLayout.width && y >= position.y && y <= position.y + brickLayout.height,
      )
    const refuse = (reason: string) => {
      store.getState().announce(`${connectTexts.refusedWire}. ${reason}`)
      toast.warn(connectTexts.refusedWire, { id: 'refused-wire', text: reason })
    }
    const handleConnectStart = (_: unknown, { nodeId, handleId, handleType }: OnConnectStartParams) => {
      if (!nodeId || !handleId) return
      const state = store.getState()
      const end: PortEnd = { node: nodeId, port: handleId, direction: handleType === 'source' ? 'from' : 'to' }
      const open = new Set(
        candidatesFor(state.history.present, state.compiled.views, end, end.direction).map(({ node, port }) => `${node}.${port}`),
      )
      state.set({ wiring: { ...end, open } })
    }
    const handleConnectEnd = (event: MouseEvent | TouchEvent, connection: FinalConnectionState) => {
      const state = store.getState()
      state.set({ wiring: undefined })
      const { fromHandle, toHandle, isValid } = connection
      if (!fromHandle?.id) return
      const end: PortEnd = { node: fromHandle.nodeId, port: fromHandle.id, direction: fromHandle.type === 'source' ? 'from' : 'to' }
      if (toHandle && isValid) return
      const { clientX, clientY } = 'changedTouches' in event ? (event.changedTouches[0] ?? { clientX: 0, clientY: 0 }) : event
      const screen = { x: clientX, y: clientY }
      const at = flow.screenToFlowPosition(screen)
      // React Flow also reports a port that is merely near. Only a drop on the port itself or its row means that port.
      const isOnPort = Boolean(document.elementFromPoint(clientX, clientY)?.closest('.react-flow__handle'))
      const brick = isOnPort ? undefined : brickAt(at)
      if (brick?.id === end.node) return
      const dropOnCard = (id: string) => {
        const row = portAt(elementsRef.current.nodes, at, end.direction === 'from' ? 'left' : 'right')
        return row?.node === id ? wireToPort(graphContextOf(state), end, row) : wireToBrick(graphContextOf(state), end, id)
      }
      const drop = brick ? dropOnCard(brick.id) : dropOnPort(state, connection)
      if (drop && 'reason' in drop) return refuse(drop.reason)
      if (drop) return drawWire(store, drop, moving.current)
      if (toHandle) return
      if (moving.current) {
        state.commit(withoutWire(state.history.present, moving.current))
        return state.announce(editorTexts.wiring.removed)
      }
      state.set({ overlay: { kind: 'picker', at, screen, from: end } })
    }
    return {
      onInit: () => store.getState().canvas?.open(),
      onNodesChange: handleNodesChange,
      onEdgesChange: handleEdgesChange,
      onConnect: (connection: Connection) => connectPorts(connection),
      onConnectStart: handleConnectStart,
      onConnectEnd: handleConnectEnd,
      onReconnectStart: (_: unknown, { data }: WireEdge) => {
        moving.current = data?.wire
      },
      onReconnect: ({ data }: WireEdge, connection: Connection) => data && connectPorts(connection, data.wire),
      onReconnectEnd: () => {
        moving.current = undefined
      },
      onClickConnectStart: handleConnectStart,
      onClickConnectEnd: () => store.getState().set({ wiring: undefined }),
      isValidConnection: (connection: Connection | WireEdge) =>
        Boolean(connection.sourceHandle && connection.targetHandle) &&
        invalidWireReason(
          store.getState().history.present,
          store.getState().compiled.views,
          { node: connection.source, port: connection.sourceHandle ?? '' },
          { node: connection.target, port: connection.targetHandle ?? '' },
        ) === undefined,
      onNodeClick: ({ shiftKey, ctrlKey, metaKey }: { shiftKey: boolean; ctrlKey: boolean; metaKey: boolean }, { id }: CanvasNode) => {
        const state = store.getState()
        state.set({ aside: 'brick' })
        // A click on one of several selected nodes selects only that one, whereas a drag moves them all.
        if (!shiftKey && !ctrlKey && !metaKey && state.selection.size > 1) state.select([id])
      },
      onNodeDoubleClick: (_: unknown, { id }: CanvasNode) => {
        const { history, set } = store.getState()
        const { nodes, meta } = history.present
        if (nodes.some((node) => node.id === id && findDefinition(meta.definitions, node)))
          set({ overlay: { kind: 'custom-inside', node: id } })
      },
      onNodeContextMenu: (_: unknown, { id }: CanvasNode) => {
        const state = store.getState()
        if (!state.selection.has(id)) state.select([id])
      },
      onEdgeContextMenu: (_: unknown, { id }: WireEdge) => store.getState().select([], [id]),
      onPointerMove: (event: PointerEvent) => {
        store.getState().pointer.at = flow.screenToFlowPosition({ x: event.clientX, y: event.clientY })
      },
      onPointerLeave: () => {
        store.getState().pointer.at = undefined
      },
      onFocus: (event: FocusEvent<HTMLElement>) => {
        const { target } = event
        const wire = target.closest('.react-flow__edge')?.getAttribute('data-id')
        if (wire && target.matches(':focus-visible')) return store.getState().select([], [wire])
        const id = target.classList.contains('react-flow__node') && target.matches(':focus-visible') ? target.dataset.id : undefined
        if (id !== undefined) store.getState().select([id])
      },
      onDragOver: (event: DragEvent) => {
        if (allowFieldDrop(event) || !event.dataTransfer.types.includes(BRICK_MIME)) return
        event.preventDefault()
        event.dataTransfer.dropEffect = 'copy'
        splice.hover(flow.screenToFlowPosition({ x: event.clientX, y: event.clientY }))
      },
      onDrop: (event: DragEvent) => {
        const at = flow.screenToFlowPosition({ x: event.clientX, y: event.clientY })
        const input = portAt(elementsRef.current.nodes, at, 'left')
        if (readOnly || dropField(store, event, { at, brick: input?.node ?? brickAt(at)?.id, port: input?.port })) return
        const id = event.dataTransfer.getData(BRICK_MIME)
        if (id === '') return
        event.preventDefault()
        if (splice.placeCustom(event.dataTransfer.getData(BRICK_FILE_MIME), at)) return
        if (!dropCustomBrick(store, event, at)) splice.place(id, at)
      },
      onNodeDrag: (event: MouseEvent | TouchEvent | ReactMouseEvent, { id }: { id: string }, all: readonly unknown[]) => {
        if (all.length === 1 && 'clientX' in event) splice.drag(id, flow.screenToFlowPosition({ x: event.clientX, y: event.clientY }))
      },
      // `node` is undefined if the brick was deleted during the drag.
      onNodeDragStop: (_: unknown, node?: { id: string }) => node && splice.drop(node.id),
    }
  }, [store, flow, readOnly, splice])
}
