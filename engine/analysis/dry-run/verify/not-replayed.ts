import { quorumOf } from '../../../protocol/committee/committee'
import { OWN_RELEASE, releaseOf } from '../../../protocol/observe/release-mark'
import type { Evidence } from '../../../protocol/record/evidence'
import { agreedObservationsIn } from '../../../protocol/record/evidence-members'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'
import { OtherReleaseDifference, type Replay } from './replay'

/** Why evidence with valid signatures was neither confirmed nor refuted. */
export interface NotReplayed {
  /** The bricks that may explain the difference, such as `Price oracle “price”`. */
  bricks: string[]
  /** The releases that can replay the run. */
  releases: string[]
  message: string
}

/** The title of the third result of a verification, besides verified and failed. */
export const NOT_REPLAYED_TITLE = 'Signed, not replayed'

const agreedReleasesIn = (evidence: Evidence): string[] => agreedObservationsIn(evidence).map(releaseOf)

/**
 * Whether a difference refutes the evidence. If more than f members name this release, an honest one has run the verifier’s own bricks.
 * A file without observations names no release, and has nothing signed that could excuse a difference.
 */
export function isRefutation(evidence: Evidence, difference: unknown): boolean {
  const releases = agreedReleasesIn(evidence)
  const ownCount = releases.filter((release) => release === OWN_RELEASE).length
  const isOwnRun = ownCount > quorumOf(evidence.committee.members.length).f || ownCount === releases.length
  return isOwnRun && !(difference instanceof OtherReleaseDifference)
}

/** Explains a difference that does not refute the evidence. It quotes no recomputed value, because nobody has signed that. */
export function explainNotReplayed({ evidence, bundle, catalogue, differing }: Replay): NotReplayed {
  const { steps } = (bundle.migration?.signed ?? bundle.content).plan
  const candidates = [
    bundle.migration?.changes.map(({ node }) => node) ?? [],
    [...differing],
    steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.version !== version).map(({ id }) => id),
    steps.filter(({ part }) => part === 'trigger').map(({ id }) => id),
  ]
  const ids = candidates.find((list) => list.length > 0) ?? []
  const bricks = steps.filter(({ id }) => ids.includes(id)).map((step) => labelOf(step, catalogue))
  const releases = [...new Set(agreedReleasesIn(evidence))].filter((release) => release !== OWN_RELEASE)
  const advice = releases.length > 0 ? `To replay the run, use release ${releases.join(' or ')}.` : 'No observation names its release.'
  const message = `The signatures are valid, but release ${OWN_RELEASE} computes another result, at or before ${bricks.join(', ')}. That neither confirms nor refutes the run, and the file may not list every report. ${advice}`
  return { bricks, releases, message }
}

const labelOf = ({ id, brick, version }: { id: string; brick: string; version: number }, catalogue: Catalogue): string =>
  `${findBrick(catalogue, brick, version)?.title ?? brick} “${id}”`
