import { describeRelease, needs50df2656, PAST_RELEASES, type PastRelease, withRulesOf } from '../../../../bricks/kit'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'
import { PAST_VERSIONS } from './past-versions'

/** The bricks as a past release ran them. */
export interface PastRules {
  release: PastRelease
  catalogue: Catalogue
}

/** Returns the rules of the past releases that could run a bundle and may have given it other results, newest first. */
export function pastRulesOf({ content: { plan } }: Bundle, catalogue: Catalogue): PastRules[] {
  const used = new Set(plan.steps.map(({ brick, version }) => findBrick(catalogue, brick, version)))
  const releases = (needs50df2656(plan.steps) ? PAST_RELEASES.slice(0, 1) : PAST_RELEASES).filter((_, at) =>
    plan.steps.every(({ brick, version }) => version <= (PAST_VERSIONS[brick]?.[at] ?? 0)),
  )
  return releases.flatMap((release) => {
    const changed = [...catalogue].flatMap(([key, brick]) => {
      const past = used.has(brick) ? withRulesOf(release, brick) : brick
      return past === brick ? [] : [[key, past] as const]
    })
    return changed.length === 0 ? [] : [{ release, catalogue: new Map([...catalogue, ...changed]) }]
  })
}

/** Completes the detail of a check that passes only as a past release computed it. */
export const underRulesOf = (release: PastRelease): string => `under the rules of release ${describeRelease(release)}`
