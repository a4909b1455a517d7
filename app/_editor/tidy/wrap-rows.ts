import type { Box, Point } from '@/app/_graph/geometry'

/** The canvas of a 1440 × 900 window with the palette and the inspector open, px. */
const VIEW = { width: 840, height: 720 }
/** A layout up to this wide fits that canvas in one row at 80 %, px. */
const MAX_SINGLE_ROW = 1070
/** The gap between rows, which holds a zone’s caption and the wire to the next row, px. */
const ROW_GAP = 96
/** Larger workflows are not wrapped: they do not fit the window either way, and many wires would cross rows. */
const MAX_BLOCKS = 40

interface Column {
  left: number
  right: number
  boxes: [string, Box][]
}

/** A wire between two boxes. A ribbon has one strand for each worker. */
interface Link {
  from: string
  to: string
  isRibbon: boolean
}

/** Each wire from one row to another multiplies a layout’s score by this. A ribbon that runs back across the canvas dominates the picture. */
const CROSSING_FACTOR = { ribbon: 0.65, wire: 0.95 } as const

/**
 * Wraps a long left-to-right layout into rows, like text. It chooses the rows that can be shown at the largest zoom with the fewest wires
 * between them.
 */
export function wrapRows(boxes: ReadonlyMap<string, Box>, links: readonly Link[]): Map<string, Point> {
  const columns = columnsOf(boxes)
  let best = inRows(columns, columns.length, links)
  if (best.width > MAX_SINGLE_ROW && boxes.size <= MAX_BLOCKS)
    for (let perRow = columns.length - 1; perRow > 1; perRow--) {
      const wrapped = inRows(columns, perRow, links)
      if (wrapped.score > best.score) best = wrapped
    }
  return best.corners
}

/** Groups boxes that overlap horizontally, so that a row never ends inside one. */
function columnsOf(boxes: ReadonlyMap<string, Box>): Column[] {
  const columns: Column[] = []
  for (const [id, box] of [...boxes].sort(([, a], [, b]) => a.x - b.x)) {
    const last = columns.at(-1)
    if (last && box.x < last.right) {
      last.right = Math.max(last.right, box.x + box.width)
      last.boxes.push([id, box])
    } else columns.push({ left: box.x, right: box.x + box.width, boxes: [[id, box]] })
  }
  return columns
}

function inRows(columns: readonly Column[], perRow: number, links: readonly Link[]) {
  const corners = new Map<string, Point>()
  const rowOf = new Map<string, number>()
  let [width, height] = [0, 0]
  for (let at = 0; at < columns.length; at += perRow) {
    const row = columns.slice(at, at + perRow)
    const boxes = row.flatMap((column) => column.boxes)
    const left = row[0]?.left ?? 0
    const rowWidth = (row.at(-1)?.right ?? 0) - left
    const top = Math.min(...boxes.map(([, { y }]) => y))
    // A short row is aligned to the right, which shortens the wire from the end of the row above it.
    const rowX = Math.floor(Math.max(0, width - rowWidth) / 8) * 8
    const rowY = at === 0 ? 0 : height + ROW_GAP
    for (const [id, box] of boxes) {
      corners.set(id, { x: box.x - left + rowX, y: box.y - top + rowY })
      rowOf.set(id, at)
      height = Math.max(height, Math.ceil((box.y - top + rowY + box.height) / 8) * 8)
    }
    width = Math.max(width, rowWidth)
  }
  const crossings = links.filter(({ from, to }) => rowOf.has(from) && rowOf.get(from) !== rowOf.get(to))
  const ribbons = new Set(crossings.flatMap(({ to, isRibbon }) => (isRibbon ? to : [])))
  const wires = crossings.filter(({ isRibbon }) => !isRibbon)
  const zoom = Math.min(1, VIEW.width / width, VIEW.height / height)
  return { corners, width, score: zoom * CROSSING_FACTOR.ribbon ** ribbons.size * CROSSING_FACTOR.wire ** wires.length }
}
