import { describeRelease, PAST_RELEASES, withRulesOf } from '../../../../bricks/kit'
import { onOlderHost } from '../../../../bricks/kit/releases/on-older-host'
import { OLDER_HOSTS } from '../../../../bricks/kit/standards/older-hosts'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'
import { PAST_VERSIONS } from './past-versions'
import { earlierTzdataIn, withTzdata } from './time-zones'

/** The bricks as a past release ran them. */
export interface PastRules {
  /** The release’s name in messages, with the version of Node.js if that matters. */
  release: string
  catalogue: Catalogue
}

/** Returns the rules of the past releases that could run a bundle and may have given it other results: newest first, then on older hosts. */
export function pastRulesOf({ content: { plan } }: Bundle, catalogue: Catalogue): PastRules[] {
  const used = new Set(plan.steps.map(({ brick, version }) => findBrick(catalogue, brick, version)))
  const releases = PAST_RELEASES.filter((_, at) => plan.steps.every(({ brick, version }) => version <= (PAST_VERSIONS[brick]?.[at] ?? 0)))
  const ofReleases = releases.flatMap((release) => {
    const changed = [...catalogue].flatMap(([key, brick]) => {
      const past = used.has(brick) ? withRulesOf(release, brick) : brick
      return past === brick ? [] : [[key, past] as const]
    })
    return changed.length === 0 ? [] : [{ release: describeRelease(release), catalogue: new Map([...catalogue, ...changed]) }]
  })
  const onOlderHosts = [{ release: '0.3.0 or earlier', catalogue }, ...ofReleases].flatMap((rules) =>
    OLDER_HOSTS.map((host) => ({
      release: `${rules.release} on Node.js ${host}`,
      catalogue: new Map(
        [...rules.catalogue].map(([key, brick]) => [key, used.has(catalogue.get(key)) ? onOlderHost(host, brick) : brick]),
      ),
    })),
  )
  const withEarlierZones = [{ release: undefined, catalogue }, ...ofReleases].flatMap((rules) =>
    earlierTzdataIn(plan.steps).map((version) => ({
      release: rules.release === undefined ? `${version} of the time zone data` : `${rules.release} with time zone data ${version}`,
      catalogue: new Map([...rules.catalogue].map(([key, brick]) => [key, withTzdata(version, brick)])),
    })),
  )
  return [...ofReleases, ...withEarlierZones, ...onOlderHosts]
}

/** Completes the detail of a check that passes only as a past release computed it. */
export const underRulesOf = (release: string): string => `under the rules of release ${release}`
