import fc from 'fast-check'
import { VALIDITY_MS } from '../model/chain.fixture'
import { BLOCK_MS, INTERVAL_BLOCKS, type Reading } from './workflows.fixture'

/** What goes wrong before a block. `drop` empties the mempool, and `hang` keeps the engine from doing anything. */
export type Disturbance = { kind: 'none' | 'drop' | 'hang' } | { kind: 'reorg'; depth: number } | { kind: 'kill'; afterWrites: number }

/** One block of a sequence. */
export interface Step {
  reading: Reading
  isPushed: boolean
  disturbance: Disturbance
}

/** No real price reaches this, and every spike does. */
export const MIN_SPIKE = 5_000
const CALM_BLOCKS = { first: 9, last: 18 }

const repeat = (kind: 'none' | 'drop' | 'hang', blocks: number): Disturbance[] => Array.from({ length: blocks }, () => ({ kind }))
const between = (min: number, max: number) => fc.integer({ min, max })
const kill = between(1, 30).map((afterWrites): Disturbance[] => [{ kind: 'kill', afterWrites }])
const reorg = between(1, 3).map((depth): Disturbance[] => [{ kind: 'reorg', depth }])

/** Every sequence has each of these, in its own order. The longer drop outlasts the validity of a report. */
const episodes = fc
  .tuple(
    ...[kill, kill, reorg, reorg],
    between(1, 2).map((blocks) => repeat('drop', blocks)),
    between(1, 4).map((blocks) => repeat('drop', VALIDITY_MS / BLOCK_MS + blocks)),
    between(2, 8).map((blocks) => repeat('hang', blocks)),
  )
  .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }))

/** Levels are about 3 % apart. There are few, so that a price often returns to the feed’s value while another write is pending. */
const level = fc.option(between(0, 4), { freq: 2 })
const move = fc.record({ first: level, second: level, noise: between(0, 3), spike: between(0, 9), isPushed: fc.boolean() })

/** Returns a seed’s sequence: calm blocks, the disturbances, and calm blocks again. Its first block is at a due time. */
export function sampleSteps(seed: number): Step[] {
  const sample = <Item>(item: fc.Arbitrary<Item>, numRuns: number) => fc.sample(fc.noBias(item), { seed, numRuns })
  // Each episode starts at a due time, when there are writes to disturb.
  const storm = sample(episodes, 1)
    .flat()
    .flatMap((one) => [...one, ...repeat('none', (INTERVAL_BLOCKS - (one.length % INTERVAL_BLOCKS)) % INTERVAL_BLOCKS)])
  const disturbances = [...repeat('none', CALM_BLOCKS.first), ...storm, ...repeat('none', CALM_BLOCKS.last)]
  const [decidedAt = 0] = sample(between(1, CALM_BLOCKS.first + storm.length), 1)
  const levels = { first: 0, second: 0 }
  return sample(move, disturbances.length).map(({ first, second, noise, spike, isPushed }, at) => {
    const isDue = at % INTERVAL_BLOCKS === 0
    const isStormy = at >= CALM_BLOCKS.first && at < CALM_BLOCKS.first + storm.length
    if (isDue || noise === 0) Object.assign(levels, { first: first ?? levels.first, second: second ?? levels.second })
    // The market also falls steadily while it is calm, so a feed that has stopped cannot be right by chance.
    const fall = isStormy ? 0 : Math.floor(at / INTERVAL_BLOCKS) % 6
    const price = (height: number) => 1_000 + 30 * (isStormy ? height : -1 - fall) + noise
    const spiky = price(levels.second) * (isStormy && spike < 2 ? 10 : 1)
    return {
      reading: { first: price(levels.first), second: 1_000 + 30 * levels.second + noise, spiky, result: at < decidedAt ? 0 : at },
      isPushed: isStormy ? isPushed : isDue,
      disturbance: disturbances[at] ?? { kind: 'none' },
    }
  })
}
