import { loadBricks } from '@/app/_editor/catalogue/load-bricks'
import type { ProposalDetails } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { actHash, catalogueOf, compareVersions, readBundle } from '@/engine/core'
import { describeChanges, type VersionChanges } from './describe-changes'

/**
 * Lists what a proposed upgrade changes, after checking that the versions to compare are those that its act names by hash.
 * @throws {Fault} `reply_unexpected`, `bundle_altered`.
 */
export async function reviewUpgrade({
  signed: { act },
  signedAct: { act: replaced },
  comparison,
}: ProposalDetails): Promise<VersionChanges> {
  if (act.action !== 'upgrade' || !('terms' in replaced) || !comparison || act.replaces?.hash !== actHash(replaced))
    throw new Fault('reply_unexpected', 'The installation did not send the version that this proposal replaces.', {
      remedy: 'Tell the owner and the other approvers.',
    })
  const running = { act: replaced, bundle: readBundle(comparison.before.bundle, replaced.terms.bundleId) }
  const next = { act, bundle: readBundle(comparison.after.bundle, act.terms.bundleId) }
  const changed = new Set(compareVersions(running, next).flatMap(({ path: [area, id] }) => (area === 'bricks' ? [id] : [])))
  const steps = [running, next].flatMap(({ bundle }) => bundle.content.plan.steps.filter(({ id }) => changed.has(id)))
  // The definitions only provide titles and labels, so those of the changed bricks are enough.
  const bricks = await loadBricks(new Set(steps.map(({ brick }) => brick))).catch(() => [])
  return describeChanges(running, next, catalogueOf(bricks))
}
