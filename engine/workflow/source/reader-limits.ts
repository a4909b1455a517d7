import { Fault } from '../../../bricks/kit'
import { type DigitRules, NOT_IN_FOOTNOTES } from '../../../bricks/kit/confirmed/joined-digits'
import { openConfirmed } from '../../../bricks/kit/confirmed/open-text'
import { readConfirmed } from '../../../bricks/kit/confirmed/read-confirmed'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import type { GraphNode } from '../graph/graph'
import { attempt } from './fields'

/** How the brick that takes a confirmation differs from the newest Sources. Such a brick gets no setting that it would ignore. */
export interface ReaderLimits extends DigitRules {
  /** It uses a value that is dated ahead at once, as all bricks do but Sources from version 2 on. */
  ignoresAnnounced?: boolean | undefined
}

/** Returns the limits of a Sources brick or a reader, in the version that it has. */
export const readerLimitsOf = ({ brick, version }: Pick<GraphNode, 'brick' | 'version'>): ReaderLimits => ({
  ignoresAnnounced: brick !== 'sources' || version < 2,
  joinsDigits: (brick === 'sources' && version < 2) || (brick === 'csv' && version < 5),
  skipsRaisedDigits: (brick === 'sources' && version < 3) || (brick === 'csv' && version < 6),
})

/** Says how a brick that joins digits would misread a response. Returns undefined if it would read what was confirmed. */
function describeJoinedDigits(text: string, confirmed: Confirmed, nowMs: number): string | undefined {
  if (!confirmed.html) return undefined
  const { when: _, ...live } = confirmed
  const [meant = [], joined = []] = [false, true].map((joinsDigits) =>
    attempt(() => [readConfirmed(openConfirmed(text, 'csv', live, { joinsDigits }), live, nowMs).value].flat()),
  )
  if (String(meant) === String(joined)) return undefined
  const at = meant.findIndex((value, index) => value !== joined[index])
  return joined[at] === undefined ? 'misread the number' : `read ${joined[at]} instead of ${meant[at]}`
}

/** Returns the settings for a brick that joins digits. @throws {Fault} `bad_confirmation` if that brick would read another number. */
export function forJoinedDigits(text: string, confirmed: Confirmed, nowMs: number): Confirmed {
  if (!confirmed.html) return confirmed
  const misreading = describeJoinedDigits(text, confirmed, nowMs)
  if (misreading)
    throw new Fault('bad_confirmation', `This version of the brick would ${misreading}, because it joins all digits in its cell.`, {
      remedy: 'Upgrade the brick, and confirm the source again.',
    })
  const { digitsIn: _, ...html } = confirmed.html
  return { ...confirmed, html }
}

/**
 * Prepares a proposal for a caller that may give its settings to any version. If the versions that join digits would misread the response,
 * the settings do not compile with them, and a doubt gives both numbers.
 */
export function barJoiningReaders<Proposal extends { confirmed?: Confirmed; doubts: string[] }>(
  proposal: Proposal,
  { text, nowMs }: { text: string; nowMs: number },
): Proposal {
  const { confirmed, doubts } = proposal
  const misreading = confirmed && describeJoinedDigits(text, confirmed, nowMs)
  if (!confirmed?.html || !misreading) return proposal
  const html = { ...confirmed.html, digitsIn: [...(confirmed.html.digitsIn ?? []), NOT_IN_FOOTNOTES] }
  const doubt = `Sources 1 and CSV 4 would ${misreading}, because they join all digits in its cell. These settings need Sources 2 or CSV 5.`
  return { ...proposal, confirmed: { ...confirmed, html }, doubts: [...doubts, doubt] }
}
