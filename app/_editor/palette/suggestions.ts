import type { Brick } from '@/bricks/kit'
import { NEXT_BRICK_COUNTS } from './next-bricks.gen'

type Suggested = Pick<Brick, 'id' | 'kind'>

/** Where a brick is added: after another, on a wire that leaves another, or before another. */
export interface Place {
  side: 'after' | 'on-wire' | 'before'
  neighbour: Suggested
}

/** What people do with a value. Most templates are feeds, so their counts alone would hide the condition, the call and the message. */
const USUAL_STEPS = ['condition', 'feed-write', 'contract-write', 'notify']

/** Fewer graphs than this do not show that a brick nearly always follows another. */
const MIN_GRAPHS = 3

const countsAfter = ({ id, kind }: Suggested) => NEXT_BRICK_COUNTS[kind === 'trigger' ? 'trigger' : id] ?? {}
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0)
const timesUsed = ({ id }: Suggested) => sum(Object.values(NEXT_BRICK_COUNTS).map((counts) => counts[id] ?? 0))
const endsWorkflow = ({ kind }: Suggested) => kind === 'settle' || kind === 'effect'

/** Returns the criteria by which a brick is ordered at a place. The first that differs decides, and higher comes first. */
function scoresOf(brick: Suggested, { side, neighbour }: Place): number[] {
  if (side === 'before') return [countsAfter(brick)[neighbour.id] ?? 0, timesUsed(brick)]
  const counts = countsAfter(neighbour)
  const count = counts[brick.id] ?? 0
  // A wire already leads somewhere, so a write or a message rarely belongs into it.
  const suitsPlace = side === 'after' || !endsWorkflow(brick)
  const followsMostly = count >= MIN_GRAPHS && 2 * count > sum(Object.values(counts))
  const isUsualStep = USUAL_STEPS.includes(brick.id) && neighbour.kind !== 'trigger' && neighbour.id !== brick.id
  const usualScore = isUsualStep ? USUAL_STEPS.length - USUAL_STEPS.indexOf(brick.id) : 0
  return [Number(suitsPlace), Number(followsMostly), usualScore, count, timesUsed(brick)]
}

/**
 * Orders suggestions by what people usually add at a place: the brick that follows the neighbour in most templates and examples, then the
 * usual steps with a value, and then the others by how often they follow it.
 */
export function sortByUsualNext<Item extends { brick: Suggested }>(items: readonly Item[], place: Place): Item[] {
  const scored = items.map((item) => ({ item, scores: scoresOf(item.brick, place) }))
  scored.sort((a, b) => a.scores.map((score, at) => (b.scores[at] ?? 0) - score).find((difference) => difference !== 0) ?? 0)
  return scored.map(({ item }) => item)
}
