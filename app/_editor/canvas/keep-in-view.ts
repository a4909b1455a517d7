import type { Viewport } from '@xyflow/react'
import { type Box, boundsOf } from '@/app/_graph/geometry'

/** The zoom at which the editor shows a part of a workflow that is too big to show whole. */
export const READABLE_ZOOM = 0.7
/** Down to this zoom, showing the whole workflow is better than cutting it off. */
export const WHOLE_GRAPH_ZOOM = 0.55

/** Rounding must not count as being covered, px. */
const TOLERANCE = 1

const onScreen = ({ x, y, width, height }: Box, view: Viewport): Box => ({
  x: x * view.zoom + view.x,
  y: y * view.zoom + view.y,
  width: width * view.zoom,
  height: height * view.zoom,
})

/** The shortest shift that brings a span into a room. A span that is too long shows its start. */
const shiftInto = (start: number, length: number, roomStart: number, roomLength: number): number =>
  Math.max(roomStart - start, Math.min(0, roomStart + roomLength - start - length))

/** Pans as little as possible to show a box of the canvas in an area of the screen. */
export function panToShow(box: Box, view: Viewport, area: Box): Viewport {
  const shown = onScreen(box, view)
  return {
    zoom: view.zoom,
    x: view.x + shiftInto(shown.x, shown.width, area.x, area.width),
    y: view.y + shiftInto(shown.y, shown.height, area.y, area.height),
  }
}

export function isInView(box: Box, view: Viewport, area: Box): boolean {
  const { x, y, width, height } = onScreen(box, view)
  const overhangs = [area.x - x, area.y - y, x + width - area.x - area.width, y + height - area.y - area.height]
  return overhangs.every((overhang) => overhang <= TOLERANCE)
}

/**
 * Returns the nearest view that shows some bricks in an area, or undefined if they are all visible. It zooms out only while they stay
 * readable. If they do not fit then, it shows `anchor`.
 */
export function keepInView(bricks: readonly Box[], anchor: Box | undefined, view: Viewport, area: Box): Viewport | undefined {
  const bounds = boundsOf(bricks)
  if (!bounds || isInView(bounds, view, area)) return undefined
  const fittingZoom = Math.min(area.width / bounds.width, area.height / bounds.height)
  const zoom = Math.min(view.zoom, Math.max(WHOLE_GRAPH_ZOOM, fittingZoom))
  const corner = onScreen(bounds, view)
  const panned = panToShow(bounds, { zoom, x: corner.x - bounds.x * zoom, y: corner.y - bounds.y * zoom }, area)
  return anchor ? panToShow(anchor, panned, area) : panned
}
