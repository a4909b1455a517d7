import type { BrickLayout } from '@/app/_graph/brick-layout'
import { type Point, snap } from '@/app/_graph/geometry'
import type { Graph } from '@/engine/core'

type BrickLayouts = ReadonlyMap<string, BrickLayout>

/** A trigger that is placed above the bricks that it starts. */
interface TriggerPlacement {
  trigger: string
  starts: readonly string[]
}

/**
 * Finds a trigger that outputs only signals. It is placed above what it starts, so that its wire runs straight down. Returns undefined for
 * a trigger that also outputs values or is in a group.
 */
export function triggerAbove(
  { wires }: Graph,
  brickLayouts: BrickLayouts,
  grouped: ReadonlyMap<string, unknown>,
): TriggerPlacement | undefined {
  const [trigger, ...more] = [...brickLayouts].flatMap(([id, { kind }]) => (kind === 'trigger' ? [id] : []))
  if (trigger === undefined || more.length > 0 || grouped.has(trigger)) return undefined
  const out = wires.filter(({ from }) => from.node === trigger)
  const signals = out.every(({ from }) => brickLayouts.get(trigger)?.ports.some(({ id, side }) => id === from.port && side === 'bottom'))
  return signals && out.length > 0 ? { trigger, starts: out.map(({ to }) => to.node) } : undefined
}

/**
 * Returns the trigger’s position, above the first brick that it starts. `positions` has those of the other bricks, and `corners`
 * those of the units of the layout, which include the frames of groups.
 */
export function triggerPosition(
  { trigger, starts }: TriggerPlacement,
  positions: ReadonlyMap<string, Point>,
  corners: ReadonlyMap<string, Point>,
  brickLayouts: BrickLayouts,
): Point {
  const started = starts.flatMap((id) => {
    const corner = positions.get(id)
    return corner ? [{ id, ...corner }] : []
  })
  const first = started.sort((a, b) => a.x - b.x || a.y - b.y)[0]
  const triggerLayout = brickLayouts.get(trigger)
  if (!first || !triggerLayout) return { x: 0, y: 0 }
  const width = brickLayouts.get(first.id)?.width ?? triggerLayout.width
  // The trigger goes above the whole column, not only above the brick that it starts.
  const column = [...corners.values()].filter(({ x }) => Math.abs(x - first.x) < width).map(({ y }) => y)
  return snap({ x: first.x + (width - triggerLayout.width) / 2, y: Math.min(first.y, ...column) - triggerLayout.height - 64 })
}
