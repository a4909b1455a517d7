import type { Box } from '@/app/_graph/geometry'
import type { ZoneOutline } from '@/app/_graph/zones'
import type { EditorState } from '../state/editor-state'

/** The size of the “In words” card with a text of usual length, px. */
export const CARD_SIZE = { width: 404, height: 170 } as const
const INDENT = 12
/** The gap above the card, which has room for a zone’s caption, px. */
const TOP_GAP = 52

/** Returns the place of the “In words” card: at the left edge, below what is in its own columns. Later columns may reach further down. */
export function summaryCardBox(contentBoxes: readonly Box[], zoneOutlines: readonly ZoneOutline[]): Box {
  const boxes = [...contentBoxes, ...zoneOutlines.map(({ box }) => box)]
  if (boxes.length === 0) return { x: 0, y: 0, ...CARD_SIZE }
  const x = Math.min(...boxes.map((box) => box.x)) + INDENT
  const above = boxes.filter((box) => box.x < x + CARD_SIZE.width + INDENT)
  return { x, y: Math.max(...above.map(({ y, height }) => y + height)) + TOP_GAP, ...CARD_SIZE }
}

/** The card gives way to the guide, and to the Faults panel, whose result and list of workers leave little room for the bricks. */
export function isSummaryCardHidden({ guide, aside, dry }: Pick<EditorState, 'guide' | 'aside' | 'dry'>): boolean {
  const showsFaults = aside === 'faults' && dry.run.state !== 'none'
  return guide !== undefined || showsFaults
}
