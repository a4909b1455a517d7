import type { Viewport } from '@xyflow/react'
import { type Box, boundsOf } from '@/app/_graph/geometry'
import type { ZoneOutline } from '@/app/_graph/zones'
import { type BrickNode, LARGE_GRAPH_BRICKS } from './flow-elements'
import { isInView, keepInView, panToShow, READABLE_ZOOM, WHOLE_GRAPH_ZOOM } from './keep-in-view'
import type { GroupNode, NoteNode } from './note-group-nodes'
import { CARD_SIZE, summaryCardBox } from './summary-card-box'

/** How far one can zoom out; a large graph is drawn as an overview, which can be smaller. */
export const MIN_ZOOM = { small: 0.08, large: 0.02 } as const

/** The room that the longest caption of a zone takes, px. */
const CAPTION_SIZE = { width: 240, height: 28 }

export const captionBox = ({ caption }: ZoneOutline): Box => ({ ...caption, ...CAPTION_SIZE })

/** The area that the initial view shows: everything on the canvas, with the captions and, unless its height is 0, the “In words” card. */
export function extentOf(contentBoxes: readonly Box[], zoneOutlines: readonly ZoneOutline[], cardHeight: number = CARD_SIZE.height): Box {
  const card = cardHeight > 0 ? [{ ...summaryCardBox(contentBoxes, zoneOutlines), height: cardHeight }] : []
  const zones = zoneOutlines.flatMap((zone) => [zone.box, captionBox(zone)])
  return boundsOf([...contentBoxes, ...zones, ...card]) ?? { x: 0, y: 0, width: 0, height: 0 }
}

/** What is on the canvas, and where it can be shown. */
export interface Scene {
  zoneOutlines: readonly ZoneOutline[]
  nodes: readonly BrickNode[]
  /** Groups and notes. */
  parts?: readonly (GroupNode | NoteNode)[]
  cardHeight?: number
  /** The part of the canvas that no panel covers, in screen px. */
  area: Box
}

/**
 * Returns the viewport that fits all bricks, zones, captions and the “In words” card into `area`, at a zoom of at most 100 %. With
 * `staysReadable`, a workflow that would be too small to read is shown in part, with the brick `anchorId` or else its trigger. A large
 * graph is still shown as an overview.
 */
export function fitViewport({
  staysReadable = false,
  anchorId,
  ...scene
}: Scene & { staysReadable?: boolean; anchorId?: string | undefined }): Viewport {
  const { nodes, area } = scene
  const isLarge = nodes.length > LARGE_GRAPH_BRICKS
  const extent = shownExtentOf(scene)
  const wholeZoom = Math.max(isLarge ? MIN_ZOOM.large : MIN_ZOOM.small, zoomToFit(extent, area))
  const isCropped = staysReadable && !isLarge && wholeZoom < WHOLE_GRAPH_ZOOM
  const zoom = isCropped ? READABLE_ZOOM : wholeZoom
  const view = {
    zoom,
    x: area.x + Math.max(0, (area.width - extent.width * zoom) / 2) - extent.x * zoom,
    y: area.y + Math.max(0, (area.height - extent.height * zoom) / 2) - extent.y * zoom,
  }
  if (!isCropped) return view
  const anchor = nodes.find(({ id }) => id === anchorId) ?? nodes.find(({ data }) => data.brickLayout.kind === 'trigger') ?? nodes[0]
  return anchor ? panToShow(brickBox(anchor), view, area) : view
}

/**
 * Returns the view after an edit has added or moved the bricks `ids`, or undefined if they are all visible. It moves as little as it can
 * to show the whole workflow. If that would be too small to read, it pans to these bricks.
 */
export function followBricks(scene: Scene, ids: ReadonlySet<string>, view: Viewport): Viewport | undefined {
  const { nodes, area } = scene
  const changed = nodes.filter(({ id }) => ids.has(id))
  const bounds = boundsOf(changed.map(brickBox))
  if (!bounds || isInView({ ...bounds, height: bounds.height + CAPTION_SIZE.height }, view, area)) return undefined
  const extent = shownExtentOf(scene)
  if (zoomToFit(extent, area) >= WHOLE_GRAPH_ZOOM) return keepInView([extent], undefined, view, area)
  const panned = panToShow(bounds, view, area)
  const selected = changed.find((node) => node.selected)
  return selected ? panToShow(brickBox(selected), panned, area) : panned
}

const zoomToFit = (extent: Box, area: Box): number => Math.min(1, area.width / extent.width, area.height / extent.height)

/** The card stays below the view where making room for it would shrink the bricks until they are unreadable. */
function shownExtentOf({ nodes, parts = [], zoneOutlines, cardHeight, area }: Scene): Box {
  const boxes = [...nodes.map(brickBox), ...parts.map(({ position, width = 0, height = 0 }) => ({ ...position, width, height }))]
  const extent = extentOf(boxes, zoneOutlines, cardHeight)
  const hidesCard = nodes.length <= LARGE_GRAPH_BRICKS && area.height / extent.height < WHOLE_GRAPH_ZOOM
  return hidesCard ? extentOf(boxes, zoneOutlines, 0) : extent
}

export const brickBox = ({ position, data: { brickLayout } }: BrickNode): Box => ({
  ...position,
  width: brickLayout.width,
  height: brickLayout.height,
})
