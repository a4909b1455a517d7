import type { Viewport } from '@xyflow/react'
import { type Box, boundsOf } from '@/app/_graph/geometry'
import type { ZoneOutline } from '@/app/_graph/zones'
import { type BrickNode, LARGE_GRAPH_BRICKS } from './flow-elements'
import { panToShow, READABLE_ZOOM } from './keep-in-view'
import type { GroupNode, NoteNode } from './note-group-nodes'

/** Room for the captions below zones, and for the “In words” card below those, px. */
const CAPTIONS_HEIGHT = 44
const CARD_HEIGHT = 210
/** The width of the card with its indent, px. */
const CARD_WIDTH = 416

/** How far one can zoom out; a large graph is drawn as an overview, which can be smaller. */
export const MIN_ZOOM = { small: 0.08, large: 0.02 } as const

/** The area that the initial view shows: everything on the canvas, with room for captions and the card. */
export function extentOf(contentBoxes: readonly Box[], zoneOutlines: readonly ZoneOutline[]): Box {
  const { x, y, width, height } = boundsOf([...contentBoxes, ...zoneOutlines.map(({ box }) => box)]) ?? { x: 0, y: 0, width: 0, height: 0 }
  return { x, y, width, height: height + CAPTIONS_HEIGHT + CARD_HEIGHT }
}

/**
 * Returns the viewport that fits all bricks, zones, captions and the “In words” card into `area`, at a zoom of at most 100 %. With
 * `staysReadable`, a workflow that would be too small to read is shown in part, with the brick `anchorId` or else its trigger. A large
 * graph is still shown as an overview.
 */
export function fitViewport({
  zoneOutlines,
  nodes,
  parts = [],
  area,
  staysReadable = false,
  anchorId,
}: {
  zoneOutlines: readonly ZoneOutline[]
  nodes: readonly BrickNode[]
  /** Groups and notes. */
  parts?: readonly (GroupNode | NoteNode)[]
  /** The part of the canvas that no panel covers, in screen px. */
  area: Box
  staysReadable?: boolean
  anchorId?: string | undefined
}): Viewport {
  const boxes = [...nodes.map(brickBox), ...parts.map(({ position, width = 0, height = 0 }) => ({ ...position, width, height }))]
  const extent = extentOf(boxes, zoneOutlines)
  const width = Math.max(extent.width, CARD_WIDTH)
  const isLarge = nodes.length > LARGE_GRAPH_BRICKS
  const zoomFor = (height: number) =>
    Math.max(isLarge ? MIN_ZOOM.large : MIN_ZOOM.small, Math.min(1, area.width / width, area.height / height))
  // The card stays below the view where making room for it would shrink the bricks until they are unreadable.
  const hidesCard = !isLarge && area.height / extent.height < READABLE_ZOOM
  const height = hidesCard ? extent.height - CARD_HEIGHT : extent.height
  const isCropped = staysReadable && !isLarge && zoomFor(height) < READABLE_ZOOM
  const zoom = isCropped ? READABLE_ZOOM : zoomFor(height)
  const view = {
    zoom,
    x: area.x + Math.max(0, (area.width - width * zoom) / 2) - extent.x * zoom,
    y: area.y + Math.max(0, (area.height - height * zoom) / 2) - extent.y * zoom,
  }
  if (!isCropped) return view
  const anchor = nodes.find(({ id }) => id === anchorId) ?? nodes.find(({ data }) => data.brickLayout.kind === 'trigger') ?? nodes[0]
  return anchor ? panToShow(brickBox(anchor), view, area) : view
}

export const brickBox = ({ position, data: { brickLayout } }: BrickNode): Box => ({
  ...position,
  width: brickLayout.width,
  height: brickLayout.height,
})
