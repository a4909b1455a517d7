import type { Box, Point } from '@/app/_graph/geometry'
import type { ZoneOutline } from '@/app/_graph/zones'
import { crosses } from '../edit/layout/route'

/** The text of the longest caption, relative to the caption’s position, px. */
const TEXT = { x: 8, y: 10, width: 220, height: 18 }
/** The gap between a wire and the caption beside it, which has room for half a ribbon, px. */
const WIRE_GAP = 6
/** A caption begins at least this far before its zone’s right edge, so that it is still seen to belong to it, px. */
const MIN_OVERLAP = 40

const textAt = ({ x, y }: Point): Box => ({ ...TEXT, x: x + TEXT.x, y: y + TEXT.y })
const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** The left and right end of a zone’s edge at the height `edgeY`. */
function edgeOf({ outlines }: ZoneOutline, edgeY: number) {
  const xs = outlines.flat().flatMap(({ x, y }) => (y === edgeY ? x : []))
  return { left: Math.min(...xs), right: Math.max(...xs) }
}

/** The places for a zone’s caption, the best first: below the zone and then above it, each at the left end or just after a wire. */
function placesOf(zone: ZoneOutline, wireXs: readonly number[]): Point[] {
  const top = Math.min(...zone.outlines.flat().map(({ y }) => y))
  const rows = [
    { ...edgeOf(zone, zone.caption.y), y: zone.caption.y },
    { ...edgeOf(zone, top), y: top - TEXT.height - 2 * TEXT.y },
  ]
  return rows.flatMap(({ left, right, y }) => {
    const afterWires = wireXs.map((x) => x + WIRE_GAP).filter((x) => x > left && x <= right - MIN_OVERLAP)
    return [left, ...afterWires].map((x) => ({ x, y }))
  })
}

/**
 * Moves each caption that a wire crosses to a place beside its zone that is free of wires, `obstacles` and other captions. Without such a
 * place it stays, and the wire passes behind it.
 */
export function placeCaptions(
  zones: readonly ZoneOutline[],
  routes: readonly (readonly Point[])[],
  obstacles: readonly Box[],
): ZoneOutline[] {
  const segments = routes.flatMap((points) => points.slice(1).map((to, at) => ({ from: points[at] ?? to, to })))
  const wireXs = [...new Set(segments.map(({ from, to }) => Math.max(from.x, to.x)))].sort((a, b) => a - b)
  const isCrossed = (place: Point) => segments.some(({ from, to }) => crosses(from, to, textAt(place)))
  const placed = [...zones]
  for (const [at, zone] of zones.entries()) {
    if (!isCrossed(zone.caption)) continue
    const taken = [...obstacles, ...placed.filter((other) => other !== zone).map(({ caption }) => textAt(caption))]
    const free = placesOf(zone, wireXs).find((place) => !isCrossed(place) && !taken.some((box) => overlap(box, textAt(place))))
    if (free) placed[at] = { ...zone, caption: free }
  }
  return placed
}
