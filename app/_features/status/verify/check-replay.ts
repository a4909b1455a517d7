import { bricks } from '@/bricks'
import { assertCheckable, catalogueOf, evidenceSchema, QUOTES_NOT_CHECKED, verifyEvidence } from '@/engine/core'
import type { CheckLine } from './check-proof'
import { verifyTexts } from './texts'

const { title, detail, otherRun } = verifyTexts.replay

/**
 * Replays evidence, and checks that it leads to the reports with these digests. For a run that is signed but not replayed, it returns the
 * reason instead. This module loads every brick, so import it on demand.
 */
export async function checkReplay(evidence: unknown, digests: readonly string[]): Promise<CheckLine | { notReplayed: string }> {
  const verification = await verifyEvidence(evidence, catalogueOf(bricks))
  assertCheckable(verification, 'Reload the page to get the installation’s current version.')
  const { checks, signers, notReplayed } = verification
  const failed = checks.find(({ ok }) => !ok)
  if (failed && !notReplayed) return { title, ok: false, detail: failed.detail }
  const replayed = new Set<string>(evidenceSchema.parse(evidence).reports.map(({ digest }) => digest))
  const ok = digests.length > 0 && digests.every((digest) => replayed.has(digest))
  if (ok && notReplayed) return { notReplayed: notReplayed.message }
  const unchecked = signers?.limits.filter((limit) => limit === QUOTES_NOT_CHECKED) ?? []
  return { title, ok, detail: ok ? [detail(checks.length), ...unchecked].join(' ') : otherRun }
}
