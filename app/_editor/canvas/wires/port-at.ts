import { type BrickLayout, SIZE } from '@/app/_graph/brick-layout'
import type { Point } from '@/app/_graph/geometry'
import type { PortRef } from '@/engine/core'

interface Card {
  id: string
  position: Point
  data: { brickLayout: Pick<BrickLayout, 'ports' | 'width'> }
}

/** Returns the input (`left`) or output (`right`) whose glyph or row is at a point. An input and an output in one row have half of it each. */
export function portAt(cards: readonly Card[], at: Point, side: 'left' | 'right'): PortRef | undefined {
  const reach = SIZE.port / 2
  for (const { id, position, data } of cards.toReversed()) {
    const { ports, width } = data.brickLayout
    const [x, y] = [at.x - position.x, at.y - position.y]
    if (x < -reach || x > width + reach) continue
    const row = ports.filter((port) => (port.side === 'left' || port.side === 'right') && !port.isIdle && Math.abs(port.y - y) <= reach)
    const [nearest] = row.toSorted((a, b) => Math.hypot(a.x - x, a.y - y) - Math.hypot(b.x - x, b.y - y))
    if (nearest) return nearest.side === side ? { node: id, port: nearest.id } : undefined
  }
  return undefined
}
