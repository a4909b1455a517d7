import type { Outline } from '@/app/_schemas'
import { glyphShapeOf } from '../marks/glyph-shape'
import type { Zone } from '../marks/zone-mark'
import { outlinePath, zoneOutlinesOf } from '../zones'

const BRICK = { width: 32, height: 17 }
const PITCH = { x: 46, y: 34 }
const ZONE_PADDING = 8
const WIRE_GAP = 5
const ZONES: readonly Zone[] = ['worker', 'agreed', 'chain']

/** From this many bricks on, a preview shows only how many each zone has, because wires and rows would be too small to see. */
export const SIMPLIFIED_PREVIEW_MIN_BRICKS = 120

/** A brick of a preview. */
export interface PreviewBrick {
  id: string
  x: number
  y: number
  agree: boolean
}

/**
 * A wire of a preview. `ribbon` is true while each worker has its own value, which is drawn as parallel lines. A signal wire to a brick
 * below is drawn vertically.
 */
export interface PreviewWire {
  id: string
  from: { x: number; y: number }
  to: { x: number; y: number }
  isVertical: boolean
  ribbon: boolean
  colour: string
}

/** The layout of a graph’s thumbnail: bricks at their canvas positions, each inside its zone. `hulls` are the zones’ outlines. */
export interface Preview {
  width: number
  height: number
  bricks: PreviewBrick[]
  wires: PreviewWire[]
  hulls: { zone: Zone; x: number; path: string }[]
}

/** The size of a brick in a preview. */
export const PREVIEW_BRICK = BRICK

/**
 * Lays out a graph for a preview. Bricks keep their canvas positions, unless they overlap or there are at least `crowd` of them; then they
 * go in columns.
 */
export function layoutPreview({ bricks, wires }: Outline, { crowd = SIMPLIFIED_PREVIEW_MIN_BRICKS } = {}): Preview {
  const zoneOf = new Map(bricks.map(({ id, zone }) => [id, zone]))
  const crowded = bricks.length >= crowd
  const { positions, ...frame } =
    (crowded ? undefined : layoutFromPositions(bricks)) ?? inColumns(crowded ? blocksOf(bricks) : columnsOf(bricks, wires, zoneOf))
  return {
    ...frame,
    bricks: bricks.flatMap(({ id, kind }) => {
      const brickPosition = positions.get(id)
      return brickPosition ? [{ id, ...brickPosition, agree: kind === 'agree' }] : []
    }),
    wires: (crowded ? [] : wires).flatMap(({ from, to, type }): PreviewWire[] => {
      const start = positions.get(from.node)
      const end = positions.get(to.node)
      if (!start || !end) return []
      const parallelWires = wires.filter((wire) => wire.from.node === from.node && wire.to.node === to.node)
      const index = parallelWires.findIndex((wire) => wire.from.port === from.port && wire.to.port === to.port)
      // Many wires move closer together, so that all of them end at the brick’s side.
      const gap = Math.min(WIRE_GAP, BRICK.height / (parallelWires.length + 1))
      const offsetY = (index - (parallelWires.length - 1) / 2) * gap
      const isVertical = type === 'signal' && end.y >= start.y + BRICK.height
      return [
        {
          id: `${from.node}.${from.port}>${to.node}.${to.port}`,
          isVertical,
          from: isVertical
            ? { x: start.x + BRICK.width / 2, y: start.y + BRICK.height }
            : { x: start.x + BRICK.width, y: start.y + BRICK.height / 2 + offsetY },
          to: isVertical ? { x: end.x + BRICK.width / 2, y: end.y } : { x: end.x, y: end.y + BRICK.height / 2 + offsetY },
          ribbon: zoneOf.get(from.node) === 'worker' && type !== 'signal',
          colour: glyphShapeOf(type).colour,
        },
      ]
    }),
  }
}

/** The positions of the bricks, and the zones around them. */
interface Layout extends Pick<Preview, 'width' | 'height' | 'hulls'> {
  positions: ReadonlyMap<string, { x: number; y: number }>
}

/** The space that a brick takes on the canvas, px, and the scale of the preview. */
const CANVAS_BRICK_SIZE = { width: 200, height: 106 }
const SCALE = BRICK.width / (CANVAS_BRICK_SIZE.width - 12)
const MARGIN = 4

/** Keeps the bricks’ canvas positions. Returns undefined if two would overlap, as in a generated graph. */
function layoutFromPositions(bricks: Outline['bricks']): Layout | undefined {
  const hasOverlap = bricks.some((one, at) =>
    bricks
      .slice(at + 1)
      .some(
        ({ position: { x, y } }) =>
          Math.abs(x - one.position.x) < CANVAS_BRICK_SIZE.width * 0.9 && Math.abs(y - one.position.y) < CANVAS_BRICK_SIZE.height * 0.9,
      ),
  )
  if (hasOverlap || bricks.length === 0) return undefined
  const hulls = zoneOutlinesOf(bricks.map(({ zone, position }) => ({ zone, box: { ...position, ...CANVAS_BRICK_SIZE } })))
  const [left, top] = [Math.min(...hulls.map(({ box }) => box.x)), Math.min(...hulls.map(({ box }) => box.y))]
  const toPreviewPoint = ({ x, y }: { x: number; y: number }) => ({ x: (x - left) * SCALE + MARGIN, y: (y - top) * SCALE + MARGIN })
  const end = toPreviewPoint({
    x: Math.max(...hulls.map(({ box }) => box.x + box.width)),
    y: Math.max(...hulls.map(({ box }) => box.y + box.height)),
  })
  const inset = { x: (CANVAS_BRICK_SIZE.width * SCALE - BRICK.width) / 2, y: (CANVAS_BRICK_SIZE.height * SCALE - BRICK.height) / 2 }
  return {
    width: end.x + MARGIN,
    height: end.y + MARGIN,
    positions: new Map(
      bricks.map(({ id, position }) => {
        const { x, y } = toPreviewPoint(position)
        return [id, { x: x + inset.x, y: y + inset.y }]
      }),
    ),
    hulls: hulls.map(({ zone, box, outlines }) => ({
      zone,
      x: toPreviewPoint(box).x,
      path: outlines.map((outline) => outlinePath(outline.map(toPreviewPoint), 4)).join(''),
    })),
  }
}

function inColumns(columns: readonly Column[]): Layout {
  const rows = Math.max(...columns.map(({ ids }) => ids.length), 1)
  const height = rows * PITCH.y - (PITCH.y - BRICK.height) + 2 * (ZONE_PADDING + 8)
  const positions = new Map<string, { x: number; y: number }>()
  for (const [column, { ids }] of columns.entries())
    for (const [row, id] of ids.entries())
      positions.set(id, {
        x: ZONE_PADDING + 1 + column * PITCH.x,
        y: height / 2 - BRICK.height / 2 + (row - (ids.length - 1) / 2) * PITCH.y,
      })
  return {
    positions,
    width: Math.max(columns.length, 1) * PITCH.x - (PITCH.x - BRICK.width) + 2 * (ZONE_PADDING + 1),
    height,
    hulls: columnZoneOutlines(columns, height),
  }
}

interface Column {
  zone: Zone
  ids: string[]
}

/** Assigns each brick a column by the longest path to it, one zone at a time, so that zones do not overlap. */
function columnsOf(bricks: Outline['bricks'], wires: Outline['wires'], zoneOf: ReadonlyMap<string, Zone>): Column[] {
  const before = new Map(bricks.map(({ id }) => [id, wires.filter(({ to }) => to.node === id).map(({ from }) => from.node)]))
  const ranks = new Map<string, number>()
  const rank = (id: string, seen: ReadonlySet<string>): number => {
    const cachedRank = ranks.get(id)
    if (cachedRank !== undefined) return cachedRank
    // The editor reports a cycle as an error. Here, it only must not cause an endless loop.
    const inside = (before.get(id) ?? []).filter((from) => zoneOf.get(from) === zoneOf.get(id) && !seen.has(from))
    const found = Math.max(...inside.map((from) => rank(from, new Set([...seen, id])) + 1), 0)
    ranks.set(id, found)
    return found
  }
  return ZONES.flatMap((zone) => {
    const zoneBricks = bricks
      .filter((brick) => brick.zone === zone)
      .toSorted((a, b) => a.position.y - b.position.y || a.position.x - b.position.x)
    const columns: Column[] = []
    for (const { id } of zoneBricks) {
      const at = rank(id, new Set())
      columns[at] ??= { zone, ids: [] }
      columns[at].ids.push(id)
    }
    return columns.filter((column) => column !== undefined)
  })
}

/** Packs the bricks into columns of equal length, one zone at a time, to fill a frame about twice as wide as high. */
function blocksOf(bricks: Outline['bricks']): Column[] {
  const rows = Math.ceil(Math.sqrt(bricks.length / 1.6))
  return ZONES.flatMap((zone) => {
    const ids = bricks
      .filter((brick) => brick.zone === zone)
      .toSorted((a, b) => a.position.x - b.position.x || a.position.y - b.position.y)
      .map(({ id }) => id)
    return Array.from({ length: Math.ceil(ids.length / rows) }, (_, at) => ({ zone, ids: ids.slice(at * rows, (at + 1) * rows) }))
  })
}

function columnZoneOutlines(columns: readonly Column[], height: number): Preview['hulls'] {
  return ZONES.flatMap((zone) => {
    const first = columns.findIndex((column) => column.zone === zone)
    if (first < 0) return []
    const count = columns.filter((column) => column.zone === zone).length
    const gap = (PITCH.x - BRICK.width) / 2
    const [left, right] = [first * PITCH.x + ZONE_PADDING + 1 - gap + 0.75, (first + count) * PITCH.x + ZONE_PADDING + 1 - gap - 0.75]
    const corners = [
      { x: left, y: 1 },
      { x: right, y: 1 },
      { x: right, y: height - 1 },
      { x: left, y: height - 1 },
    ]
    return [{ zone, x: left, path: outlinePath(corners, 4) }]
  })
}
