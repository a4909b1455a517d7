import { compareDecimals, Fault, readDecimal } from '../../../bricks/kit'
import type { ReleasedRange } from '../../../bricks/kit/numbers/released-range'
import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/catalogue'
import { RELEASE_LIMITS, type ReleaseAct, type SignedRelease } from '../deploy/act'
import { namedHoldersOf } from './holders'

/** Returns the range that each step lets through at a time. Only the newest release that names a step counts, even once it has ended. */
export function releasedRanges(releases: readonly SignedRelease[], nowMs: number): Map<string, ReleasedRange & { act: ReleaseAct }> {
  const acts = releases.map(({ act }) => act).sort((a, b) => a.nonce - b.nonce)
  const newest = new Map(acts.flatMap((act) => act.ranges.map(({ node, min, max }) => [node, { min, max, act }] as const)))
  return new Map([...newest].filter(([, { act }]) => nowMs < act.untilMs))
}

/** Returns the releases that still decide a version’s ranges: those that give one, and newer ones that have cut one of theirs short. */
export function releasesInForce(releases: readonly SignedRelease[], termsNonce: number, nowMs: number): SignedRelease[] {
  const own = releases.filter(({ act }) => act.termsNonce === termsNonce)
  const open = new Set([...releasedRanges(own, nowMs).values()].map(({ act }) => act))
  const newest = releasedRanges(own, Number.NEGATIVE_INFINITY)
  const needed = new Set([...open].flatMap(({ ranges }) => ranges.map(({ node }) => newest.get(node)?.act)))
  return own.filter(({ act }) => needed.has(act))
}

/** Returns why a release does not fit a version, or undefined if it does. The caller verifies its signatures. */
export function explainInvalidRelease(
  act: ReleaseAct,
  termsNonce: number,
  content: BundleContent,
  catalogue: Catalogue,
): string | undefined {
  if (act.termsNonce !== termsNonce || act.nonce <= termsNonce) return 'The release was signed for another version of the deployment.'
  if (act.untilMs > act.expiryMs + RELEASE_LIMITS.durationMs) return 'A release can last 7 days at most.'
  const names = new Map(namedHoldersOf(content, catalogue).map(({ step, name }) => [step.id, name]))
  const seen = new Set<string>()
  for (const { node, name, min, max } of act.ranges) {
    if (names.get(node) !== name) return `The brick “${node}” is not the Jump limit of “${name}”.`
    if (seen.has(node)) return `The release has two ranges for “${name}”.`
    seen.add(node)
    try {
      if (compareDecimals(readDecimal(min), readDecimal(max)) > 0)
        return `The range of “${name}” is empty, because ${min} is more than ${max}.`
    } catch (error) {
      return `The range of “${name}” is invalid. ${Fault.from(error).message}`
    }
  }
  return undefined
}
