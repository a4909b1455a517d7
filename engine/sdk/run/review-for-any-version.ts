import { canonicalJson } from '../../../bricks/kit'
import { hasNewerNotation } from '../../../bricks/kit/confirmed/read-time'
import { firstConfirmedSchema } from '../../../bricks/kit/confirmed/schema'
import type { FetchedResponse } from '../../cli/confirm/fetch-response'
import { reviewSource } from '../../cli/confirm/review-source'
import { type Combination, proposeSource, type SourceChoices, type SourceProposal } from '../../workflow/source'

const hasNewerTime = ({ confirmed }: SourceProposal): boolean =>
  confirmed?.time !== undefined && (confirmed.time.numbered !== undefined || hasNewerNotation(confirmed.time))

const selectionOf = ({ confirmed, result }: SourceProposal): string =>
  canonicalJson([result?.value, confirmed?.value.path, confirmed?.rows?.take, confirmed?.rows?.where].map((part) => part ?? null))

/**
 * Reviews a source for a program, which may pass the settings to an earlier version of a reader. A time that only the newest version reads
 * is therefore proposed only if it was chosen, or if the value depends on it.
 */
export function reviewForAnyVersion(response: FetchedResponse, choices: SourceChoices, combine: Combination | undefined): SourceProposal {
  const best = reviewSource(response, choices, combine)
  const { numbered, ...ownTime } = best.confirmed?.time ?? {}
  if (best.questions.length > 0 || !hasNewerTime(best) || !firstConfirmedSchema.safeParse({ ...best.confirmed, time: ownTime }).success)
    return best
  for (const time of [choices.time, choices.time ?? (numbered ? best.confirmed?.time?.paths.slice(0, 1) : [])]) {
    const plain = proposeSource(response.text, { ...choices, time }, { nowMs: response.nowMs, combine, omitsZoneField: true })
    if (plain.questions.length > 0 || hasNewerTime(plain) || selectionOf(plain) !== selectionOf(best)) continue
    const doubt = `With Sources or the newest reader, choose time: ${JSON.stringify(best.confirmed?.time?.paths)} to read the exact time.`
    return plain.confirmed?.time?.timeZone ? plain : { ...plain, doubts: [...plain.doubts, doubt] }
  }
  return best
}
