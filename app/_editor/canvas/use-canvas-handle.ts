'use client'
import { getNodesBounds, getViewportForBounds, useReactFlow, useStore, useStoreApi } from '@xyflow/react'
import { type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import type { Box, Point } from '@/app/_graph/geometry'
import { expandGraph, outermostId } from '@/engine/core'
import { editGroup, groupOf } from '../edit/groups'
import { boxesOf } from '../edit/layout/group-frame'
import { useEditorStore } from '../state/context'
import type { CanvasElements } from './elements-context'
import { brickBox, captionBox, fitViewport, followBricks, MIN_ZOOM, type Scene } from './fit-viewport'
import { LARGE_GRAPH_BRICKS, OVERVIEW_ZOOM } from './flow-elements'
import { focusBrick, focusPane, topCanvas, userInputCount, viewportAnimationMs } from './focus-brick'
import { isInView, keepInView, panToShow } from './keep-in-view'
import { nextBrickPopoverPosition, wirePopoverPosition } from './popover-positions'
import { CARD_SIZE, isSummaryCardHidden } from './summary-card-box'
import { uncoveredAreaOf } from './uncovered-area'
import { createZoomTarget } from './zoom-target'

/** How long one step of the zoom takes. */
const STEP_MS = 120

/** Publishes the `CanvasHandle` while the canvas is mounted, so that commands can move the view and query positions. */
export function useCanvasHandle(elementsRef: RefObject<CanvasElements>, readOnly: boolean): void {
  const store = useEditorStore()
  const flow = useReactFlow()
  const flowStore = useStoreApi()
  const [zoomTarget] = useState(() => createZoomTarget())

  const toCanvasId = useCallback((id: string) => outermostId(expandGraph(store.getState().history.present), id), [store])

  // The area in which bricks were visible when the view or a panel last changed.
  const areaRef = useRef<Box>(undefined)
  const measureArea = useCallback(() => {
    const canvas = flowStore.getState().domNode
    areaRef.current = canvas ? uncoveredAreaOf(canvas) : undefined
    return areaRef.current
  }, [flowStore])

  const sceneIn = useCallback(
    (area: Box): Scene => {
      const { zoneOutlines, nodes, groups, notes } = elementsRef.current
      // The card appears once the workflow compiles, so its room is kept free before that. A guide replaces it.
      const cardHeights = cardBoxesOf(flowStore.getState().domNode).map(({ height }) => height)
      const cardHeight = isSummaryCardHidden(store.getState()) ? 0 : Math.max(CARD_SIZE.height, ...cardHeights)
      return { zoneOutlines, nodes, parts: [...groups, ...notes], cardHeight, area }
    },
    [elementsRef, flowStore, store],
  )

  const fitTo = useCallback(
    (ids?: readonly string[], options: { staysReadable?: boolean; anchorId?: string | undefined } = {}) => {
      zoomTarget.cancel()
      const area = measureArea()
      const { nodes, groups, notes } = elementsRef.current
      if (!area) return
      if (ids) {
        // React Flow has no brick nodes in the overview, so the bounds come from the canvas elements.
        const wanted = new Set(ids.map(toCanvasId))
        const bounds = getNodesBounds([...groups, ...notes, ...nodes].filter(({ id }) => wanted.has(id)))
        const minZoom = nodes.length > LARGE_GRAPH_BRICKS ? MIN_ZOOM.large : MIN_ZOOM.small
        const { x, y, zoom } = getViewportForBounds(bounds, area.width, area.height, minZoom, 1, 0.2)
        void flow.setViewport({ x: x + area.x, y: y + area.y, zoom }, { duration: viewportAnimationMs() })
      } else if (nodes.length > 0) void flow.setViewport(fitViewport({ ...sceneIn(area), ...options }))
    },
    [flow, measureArea, elementsRef, toCanvasId, zoomTarget, sceneIn],
  )

  const follow = useCallback(
    (ids: ReadonlySet<string>) => {
      // The bricks are drawn in the next frame.
      requestAnimationFrame(() => {
        const area = measureArea()
        const next = area && area.width > 0 && area.height > 0 && followBricks(sceneIn(area), ids, flow.getViewport())
        if (next) void flow.setViewport(next)
      })
    },
    [flow, measureArea, sceneIn],
  )

  const uncover = useCallback(() => {
    const areaBefore = areaRef.current
    const area = measureArea()
    if (!areaBefore || !area || area.width <= 0 || area.height <= 0) return
    const view = flow.getViewport()
    const wereVisible = elementsRef.current.nodes.filter((node) => isInView(brickBox(node), view, areaBefore))
    const selected = wereVisible.find((node) => node.selected)
    const texts = [...cardBoxesOf(flowStore.getState().domNode), ...elementsRef.current.zoneOutlines.map(captionBox)]
    const visibleTexts = texts.filter((box) => isInView(box, view, areaBefore))
    const next = keepInView([...wereVisible.map(brickBox), ...visibleTexts], selected && brickBox(selected), view, area)
    if (next) void flow.setViewport(next)
  }, [flow, flowStore, measureArea, elementsRef])

  const canvasElement = useStore((state) => state.domNode)
  useEffect(() => {
    if (!canvasElement) return
    const observer = new ResizeObserver(uncover)
    observer.observe(canvasElement)
    return () => observer.disconnect()
  }, [canvasElement, uncover])

  const reveal = useCallback(
    (id: string) => {
      const state = store.getState()
      const folded = groupOf(state.history.present, id)
      if (folded?.collapsed && !readOnly) {
        state.endUndoStep()
        state.commit(editGroup(state.history.present, folded.id, { collapsed: false }))
      }
      state.select([id])
      // A brick that was added just now is drawn in the next frame.
      requestAnimationFrame(() => {
        const node = elementsRef.current.nodes.find((one) => one.id === id)
        const area = measureArea()
        const view = flow.getViewport()
        if (node && area && !isInView(brickBox(node), view, area))
          void flow.setViewport(panToShow(brickBox(node), view, area), { duration: viewportAnimationMs() })
      })
    },
    [flow, store, measureArea, elementsRef, readOnly],
  )

  useEffect(() => {
    store.getState().set({
      canvas: {
        open: () => {
          // A preview is there to be reviewed, so it shows the whole workflow.
          fitTo(undefined, { staysReadable: !readOnly })
          const zoom = zoomTarget.open(flow.getZoom())
          if (zoom !== undefined) void flow.zoomTo(zoom)
        },
        fit: (ids) => fitTo(ids),
        fitReadably() {
          const [anchorId] = store.getState().selection
          fitTo(undefined, { staysReadable: true, anchorId })
        },
        follow,
        uncover,
        zoomBy: (factor) => void flow.zoomTo(zoomTarget.by(factor, flow.getZoom(), STEP_MS), { duration: STEP_MS }),
        middle: () => middleOf(flow),
        zoomTo: (zoom) => void flow.zoomTo(zoomTarget.to(zoom, viewportAnimationMs()), { duration: viewportAnimationMs() }),
        reveal: (id) => reveal(toCanvasId(id)),
        boxes: () => boxesOf(store.getState().history.present, elementsRef.current.brickLayouts),
        wirePopoverPosition: (key) => wirePopoverPosition(elementsRef.current, flow, key),
        nextBrickPopoverPosition: (id) => nextBrickPopoverPosition(elementsRef.current, flow, store, id),
        focus: (wanted, since = userInputCount()) => {
          const id = toCanvasId(wanted)
          // Focus needs the brick’s DOM element, which the overview does not have.
          if (elementsRef.current.nodes.length > LARGE_GRAPH_BRICKS && flow.getZoom() < OVERVIEW_ZOOM) fitTo([id])
          reveal(id)
          requestAnimationFrame(() => focusBrick(id, since))
        },
        focusCanvas: () => {
          const [only, ...more] = store.getState().selection
          if (only !== undefined && more.length === 0) focusBrick(only)
          else focusPane()
        },
      },
    })
    return () => store.getState().set({ canvas: undefined })
  }, [flow, fitTo, follow, uncover, reveal, store, elementsRef, zoomTarget, toCanvasId, readOnly])
}

/** The cards among the bricks, such as “In words”, in canvas coordinates. */
const cardBoxesOf = (canvas: HTMLElement | null): Box[] =>
  [...(canvas?.querySelectorAll<HTMLElement>('.canvas-card') ?? [])].map((card) => ({
    x: card.offsetLeft,
    y: card.offsetTop,
    width: card.offsetWidth,
    height: card.offsetHeight,
  }))

function middleOf(flow: ReturnType<typeof useReactFlow>): Point {
  const box = topCanvas()?.getBoundingClientRect()
  return flow.screenToFlowPosition({ x: (box?.left ?? 0) + (box?.width ?? 800) / 2, y: (box?.top ?? 0) + (box?.height ?? 600) / 2 })
}
