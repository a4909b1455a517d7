'use client'
import { Panel, useReactFlow, useStoreApi } from '@xyflow/react'
import { useTheme } from 'next-themes'
import { type PointerEvent, useEffect, useMemo, useRef } from 'react'
import { type Box, boundsOf, type Point } from '@/app/_graph/geometry'
import { cardTexts } from '../texts/cards'
import { useCanvasElements } from './elements-context'
import { brickBox } from './fit-viewport'
import type { BrickNode } from './flow-elements'
import type { View } from './overview/commands'
import { canvasPaletteOf } from './overview/paint'

const WIDTH = 172
const HEIGHT = 92
/** The padding around the content, in minimap px. */
const PADDING = 2

/** The debounce before moved bricks are repainted, ms. */
const REPAINT_DEBOUNCE_MS = 50

/**
 * Returns the origin of the area that the minimap shows (all bricks and the view) in canvas px, and its scale in minimap px per canvas px.
 */
export function minimapTransform(bricks: Box | undefined, view: View): Point & { scale: number } {
  const visibleArea = { x: -view.x / view.zoom, y: -view.y / view.zoom, width: view.width / view.zoom, height: view.height / view.zoom }
  const all = boundsOf(bricks ? [bricks, visibleArea] : [visibleArea]) ?? visibleArea
  const scale = Math.min((WIDTH - 2 * PADDING) / all.width, (HEIGHT - 2 * PADDING) / all.height)
  return { x: all.x - (WIDTH / scale - all.width) / 2, y: all.y - (HEIGHT / scale - all.height) / 2, scale }
}

/** A small picture of the whole graph with a frame round what is in view: drag it to move, turn the wheel to zoom. */
export function Minimap() {
  const { nodes } = useCanvasElements()
  const flow = useReactFlow()
  const store = useStoreApi()
  const { resolvedTheme } = useTheme()
  const ref = useRef<HTMLCanvasElement>(null)
  const panelRef = useRef<HTMLDivElement>(null)
  const frameRef = useRef<HTMLDivElement>(null)
  const drag = useRef<(Point & { scale: number }) | undefined>(undefined)
  const bricks = useMemo(() => boundsOf(nodes.map(brickBox)), [nodes])
  // Painting the bricks is debounced. Panning only moves the picture and its frame.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme has other colours
  useEffect(() => {
    const canvas = ref.current
    if (!canvas || !bricks) return
    const repaintTimer = setTimeout(() => paintBricks(canvas, nodes, bricks), REPAINT_DEBOUNCE_MS)
    return () => clearTimeout(repaintTimer)
  }, [nodes, bricks, resolvedTheme])
  useEffect(() => {
    const show = () => {
      const { transform, width, height } = store.getState()
      const view = { x: transform[0], y: transform[1], zoom: transform[2], width, height }
      if (width === 0) return
      const { x, y, scale } = minimapTransform(bricks, view)
      positionElement(
        frameRef.current,
        { x: -view.x / view.zoom - x, y: -view.y / view.zoom - y, width: width / view.zoom, height: height / view.zoom },
        scale,
      )
      if (bricks) positionElement(ref.current, { ...bricks, x: bricks.x - x, y: bricks.y - y }, scale)
    }
    show()
    return store.subscribe(show)
  }, [store, bricks])
  useEffect(() => {
    const panel = panelRef.current
    const zoom = (event: WheelEvent) => {
      event.preventDefault()
      void flow.zoomTo(flow.getZoom() * 2 ** (-event.deltaY * (event.deltaMode === 1 ? 0.05 : 0.002)))
    }
    // React’s wheel listeners are passive, so they cannot prevent the page from scrolling.
    panel?.addEventListener('wheel', zoom, { passive: false })
    return () => panel?.removeEventListener('wheel', zoom)
  }, [flow])
  function startDrag(event: PointerEvent) {
    if (event.button !== 0) return
    const { transform, width, height } = store.getState()
    const { scale } = minimapTransform(bricks, { x: transform[0], y: transform[1], zoom: transform[2], width, height })
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { x: event.clientX, y: event.clientY, scale }
  }
  function move(event: PointerEvent) {
    const from = drag.current
    if (!from) return
    const view = flow.getViewport()
    const panFactor = view.zoom / from.scale
    void flow.setViewport({ ...view, x: view.x - (event.clientX - from.x) * panFactor, y: view.y - (event.clientY - from.y) * panFactor })
    drag.current = { ...from, x: event.clientX, y: event.clientY }
  }
  const endDrag = () => {
    drag.current = undefined
  }
  return (
    <Panel position="bottom-right" className="react-flow__minimap max-md:hidden">
      <div
        ref={panelRef}
        role="img"
        aria-label={cardTexts.minimapName}
        style={{ width: WIDTH, height: HEIGHT }}
        className="relative touch-none overflow-hidden"
        onPointerDown={startDrag}
        onPointerMove={move}
        onPointerUp={endDrag}
        onPointerCancel={endDrag}
      >
        {bricks && <canvas ref={ref} className="absolute top-0 left-0 origin-top-left" />}
        <div ref={frameRef} className="absolute top-0 left-0 border-2 border-line-field" />
      </div>
    </Panel>
  )
}

/** Positions an element of the minimap at a box in canvas coordinates. */
function positionElement(element: HTMLElement | null, { x, y, width, height }: Box, scale: number): void {
  if (!element) return
  element.style.transform = `translate(${x * scale}px,${y * scale}px)`
  element.style.width = `${width * scale}px`
  element.style.height = `${height * scale}px`
}

/** Paints the bricks as large as the minimap can show them. */
function paintBricks(canvas: HTMLCanvasElement, nodes: readonly BrickNode[], bricks: Box): void {
  const scale = Math.min(WIDTH / bricks.width, HEIGHT / bricks.height) * devicePixelRatio
  Object.assign(canvas, { width: Math.ceil(bricks.width * scale), height: Math.ceil(bricks.height * scale) })
  const ctx = canvas.getContext('2d', { willReadFrequently: true })
  if (!ctx) return
  const palette = canvasPaletteOf(canvas)
  ctx.setTransform(scale, 0, 0, scale, -bricks.x * scale, -bricks.y * scale)
  for (const selected of [false, true]) {
    ctx.beginPath()
    for (const node of nodes) {
      if ((node.selected === true) !== selected) continue
      const { x, y, width, height } = brickBox(node)
      if (scale > 0.03) ctx.roundRect(x, y, width, height, 8)
      else ctx.rect(x, y, width, height)
    }
    ctx.fillStyle = palette(selected ? '--accent' : '--line-strong')
    ctx.fill()
  }
}
