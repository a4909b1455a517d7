import { QUICKNET, roundTimeMs } from '../../../../bricks/kit/drand/beacons'
import { PUBLISHED_ROUNDS } from '../../../../bricks/kit/drand/published'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'

const ROUND = 32285086

/** A scheduled time whose draw uses the sample round, in Unix ms. */
export const SAMPLE_DRAW_MS = roundTimeMs(QUICKNET, ROUND - 1)

/** Returns a drand relay’s response with a real round of the quicknet beacon, or undefined if the URL is not a relay’s. */
export const sampleRound = (url: string) =>
  QUICKNET.relays.some((relay) => url.startsWith(`${relay}/public/`))
    ? { round: ROUND, signature: PUBLISHED_ROUNDS[ROUND].slice(2) }
    : undefined

/**
 * Returns when a sample run is scheduled. Signatures of drand’s quicknet cannot be made up, so a workflow that draws from it is backdated
 * to the time of the sample round.
 */
export const sampleDueMs = ({ content }: Bundle, catalogue: Catalogue, nowMs: number): number =>
  content.plan.steps.some(
    ({ brick, version, config }) => findBrick(catalogue, brick, version)?.randomness?.beacon?.(config).isSimulated === false,
  )
    ? SAMPLE_DRAW_MS
    : nowMs
