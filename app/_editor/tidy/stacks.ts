import type { BrickLayout, PortLayout } from '@/app/_graph/brick-layout'
import { type Point, snap } from '@/app/_graph/geometry'
import type { Graph, Wire } from '@/engine/core'

type BrickLayouts = ReadonlyMap<string, BrickLayout>

/** The gap above a stacked brick, px. It has room for a dry run’s footer, and between two zones also for the upper one’s caption. */
const GAP = { withinZone: 64, betweenZones: 96 } as const

/** Bricks below each other, each started by a signal of the one above it. */
export interface Stack {
  /** The top brick. */
  head: string
  positions: ReadonlyMap<string, Point>
  size: { width: number; height: number }
}

/**
 * Finds the bricks that go below the brick whose signal starts them, so that the signal runs straight down and the layout needs no further
 * column. Such a brick takes its values, if any, from bricks before the stack. `excluded` bricks are in no stack.
 */
export function findStacks(graph: Graph, brickLayouts: BrickLayouts, excluded: (id: string) => boolean): Stack[] {
  const portOf = (node: string, id: string, side: PortLayout['side']) =>
    brickLayouts.get(node)?.ports.find((port) => port.id === id && port.side === side)
  const wiresInto = new Map<string, Wire[]>()
  for (const wire of graph.wires) wiresInto.set(wire.to.node, [...(wiresInto.get(wire.to.node) ?? []), wire])
  const signals = graph.wires.filter(
    ({ from, to }) =>
      portOf(from.node, from.port, 'bottom') && portOf(to.node, to.port, 'top') && !excluded(from.node) && !excluded(to.node),
  )
  const heads = [...new Set(signals.map(({ from }) => from.node))].map((id) => ({ id, before: upstreamOf(id, wiresInto) }))
  const stacked = new Set<string>()
  const stacks: Stack[] = []
  // A brick has more bricks before it than any of those has, so this order starts each stack at its top.
  for (const { id: head, before } of heads.toSorted((a, b) => a.before.size - b.before.size)) {
    if (stacked.has(head)) continue
    const positions = new Map([[head, { x: 0, y: 0 }]])
    const fitsBelow = (signal: Wire) =>
      !stacked.has(signal.to.node) &&
      !positions.has(signal.to.node) &&
      (wiresInto.get(signal.to.node) ?? []).every((wire) => wire === signal || before.has(wire.from.node))
    // A Map’s iterator also visits what is added during the loop.
    for (const [id, { x, y }] of positions) {
      const signal = signals.find((wire) => wire.from.node === id && fitsBelow(wire))
      const [upper, lower] = [brickLayouts.get(id), signal && brickLayouts.get(signal.to.node)]
      if (!signal || !upper || !lower) break
      const offset = (portOf(id, signal.from.port, 'bottom')?.x ?? 0) - (portOf(signal.to.node, signal.to.port, 'top')?.x ?? 0)
      const gap = upper.zone === lower.zone ? GAP.withinZone : GAP.betweenZones
      positions.set(signal.to.node, snap({ x: x + offset, y: y + upper.height + gap }))
    }
    if (positions.size === 1) continue
    for (const id of positions.keys()) stacked.add(id)
    stacks.push(toStack(head, positions, brickLayouts))
  }
  return stacks
}

function upstreamOf(id: string, wiresInto: ReadonlyMap<string, readonly Wire[]>): Set<string> {
  const found = new Set([id])
  for (const one of found) for (const { from } of wiresInto.get(one) ?? []) found.add(from.node)
  found.delete(id)
  return found
}

/** Moves the positions so that the stack’s left edge is at 0, and measures it. */
function toStack(head: string, relative: ReadonlyMap<string, Point>, brickLayouts: BrickLayouts): Stack {
  const left = Math.min(...[...relative.values()].map(({ x }) => x))
  const positions = new Map([...relative].map(([id, { x, y }]) => [id, { x: x - left, y }]))
  const width = Math.max(...[...positions].map(([id, { x }]) => x + (brickLayouts.get(id)?.width ?? 0)))
  const height = Math.max(...[...positions].map(([id, { y }]) => y + (brickLayouts.get(id)?.height ?? 0)))
  return { head, positions, size: { width, height } }
}
