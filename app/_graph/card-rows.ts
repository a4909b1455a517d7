import { type Brick, type BrickRow, readSettings } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'

/** The most rows on a card. An agree brick has fewer, because it also shows its committee. */
const MAX_ROWS = { agree: 3, other: 5 } as const

/**
 * Chooses the rows that a card shows. It leaves out those that repeat the subtitle or show a default that says nothing. If too many remain, the
 * last row counts the rest. Rows with a note are all shown, because each has a result of its own after a dry run.
 */
export function cardRows(node: GraphNode, brick: Brick, rows: readonly BrickRow[], subtitle: string): BrickRow[] {
  const telling = rows.filter(({ value, note, unlessDefault }) => {
    if (note !== undefined) return true
    return value !== subtitle && !(unlessDefault !== undefined && hasDefault(node, brick, unlessDefault))
  })
  const max = brick.kind === 'agree' ? MAX_ROWS.agree : MAX_ROWS.other
  if (telling.length <= max || telling.some(({ note }) => note !== undefined)) return telling
  return [...telling.slice(0, max - 1), { label: `and ${telling.length - max + 1} more`, value: '' }]
}

function hasDefault({ config }: GraphNode, brick: Brick, setting: string): boolean {
  const { [setting]: entered, ...others } = config
  if (entered === undefined) return true
  return JSON.stringify(readSettings(brick, others).data?.[setting]) === JSON.stringify(entered)
}
