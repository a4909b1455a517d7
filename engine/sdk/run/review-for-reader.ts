import { canonicalJson, Fault } from '../../../bricks/kit'
import { fitsFirstReaders } from '../../../bricks/kit/confirmed/confirmed-version'
import { formatPath, parsePath } from '../../../bricks/kit/confirmed/path'
import { hasNewerNotation } from '../../../bricks/kit/confirmed/read-time'
import { type Confirmed, firstConfirmedSchema } from '../../../bricks/kit/confirmed/schema'
import type { FetchedResponse } from '../../cli/confirm/fetch-response'
import { askAboutValue, reviewSource } from '../../cli/confirm/review-source'
import {
  barJoiningReaders,
  type Combination,
  proposeSource,
  type ReaderLimits,
  readerLimitsOf,
  type SourceChoices,
  type SourceProposal,
} from '../../workflow/source'
import { setReaderVariants } from '../reader-variants'
import type { ConfirmOptions } from '../source-types'

/** The bricks that take confirmed settings. The first version of a reader names its `successor`, which accepts more. */
export const READERS: Record<NonNullable<ConfirmOptions['reader']>, { format?: SourceChoices['format']; successor?: string }> = {
  'jsonSelect.v5': { format: 'json', successor: 'jsonSelect.v6' },
  'jsonSelect.v6': { format: 'json' },
  'jsonSelect.v7': { format: 'json' },
  'csv.v3': { format: 'csv', successor: 'csv.v4' },
  'csv.v4': { format: 'csv' },
  'csv.v5': { format: 'csv' },
  'csv.v6': { format: 'csv' },
  'xml.v3': { format: 'xml', successor: 'xml.v4' },
  'xml.v4': { format: 'xml' },
  'sources.v1': {},
  'sources.v2': {},
  'sources.v3': {},
}

interface Review {
  response: FetchedResponse
  choices: SourceChoices
  combine: Combination | undefined
}

type LimitedReview = Review & { limits: ReaderLimits }

const ONLY_SOURCES_WAITS =
  'Only sources.v2 and later wait for the day of a value that is dated ahead. Every other reader uses such a value at once.'
const STORED_NEEDS_NEWER_NODES =
  'The nodes of release 0.4.0 refuse a stored copy of these settings. To store settings for them, pass the option “reader”.'

const isComplete = ({ result, questions }: SourceProposal): boolean => result !== undefined && questions.length === 0
const withDoubts = (proposal: SourceProposal, ...doubts: string[]): SourceProposal => ({
  ...proposal,
  doubts: [...proposal.doubts, ...doubts],
})
const refuse = ({ result: _, ...proposal }: SourceProposal, message: string, remedy: string): SourceProposal => ({
  ...proposal,
  questions: [],
  fault: new Fault('bad_confirmation', message, { remedy }).toJSON(),
})

/** Reviews a source for the reader that a program names. If it names none, the settings must serve every released version. */
export function reviewForReader(review: Review, reader: ConfirmOptions['reader']): SourceProposal {
  if (!reader) return reviewForAnyReader(review)
  const [brick = '', version] = reader.split('.v')
  return reviewWithinLimits({ ...review, limits: readerLimitsOf({ brick, version: Number(version) }) }, reader)
}

/**
 * Returns the settings of 0.5.0, which every version reads correctly even as a stored copy, and registers a variant that the nodes of 0.4.0
 * accept. If the readers of 0.4.0 would misread the number, the settings do not compile with them.
 */
function reviewForAnyReader(review: Review): SourceProposal {
  const proposal = reviewWithinLimits({ ...review, limits: {} })
  const { confirmed } = proposal
  if (!isComplete(proposal) || !confirmed) return proposal
  const doubts = confirmed.time?.announced === 'wait' ? [ONLY_SOURCES_WAITS] : []
  const barred = barJoiningReaders(proposal, review.response)
  const hasNewerFields = confirmed.html?.digitsIn !== undefined || confirmed.time?.announced !== undefined
  // The choice “announced” came with 0.5.0, so a program that makes it was not written for 0.4.0.
  const needsVariant = hasNewerFields && barred === proposal && review.choices.announced === undefined
  if (!needsVariant) return withDoubts(barred, ...doubts)
  setReaderVariants(confirmed, { older: withoutNewerFields(confirmed) })
  return withDoubts(proposal, ...doubts, STORED_NEEDS_NEWER_NODES)
}

/** Removes the fields that 0.5.0 added. The readers of 0.4.0 ignore them. */
function withoutNewerFields(confirmed: Confirmed): Confirmed {
  const older = structuredClone(confirmed)
  delete older.html?.digitsIn
  delete older.time?.announced
  return older
}

function reviewWithinLimits(review: LimitedReview, reader?: ConfirmOptions['reader']): SourceProposal {
  const { limits } = review
  const best = reviewSource(review.response, review.choices, review.combine, {}, limits)
  if (limits.ignoresAnnounced && review.choices.announced === 'wait')
    return refuse(best, `${reader} cannot wait for the day of a value.`, 'Use sources.v3.')
  const { format, successor } = reader ? READERS[reader] : {}
  if (format && best.response && best.response.format !== format)
    return refuse(
      best,
      `The response is ${best.response.format.toUpperCase()}, which ${reader} does not read.`,
      'Name another “reader”, or choose the “format”.',
    )
  if (reader && !successor) return best

  const usual = withPlainTime(review, best)
  if (isComplete(usual) && usual.confirmed && fitsFirstReaders(usual.confirmed)) return usual
  const first = proposeForFirstReaders(review, best)
  if (!isComplete(usual)) return first ?? usual
  if (reader) return first ?? refuse(best, `${reader} cannot read this response as you chose.`, `Use ${successor} or Sources.`)
  if (!usual.confirmed || !first?.confirmed) return usual
  setReaderVariants(usual.confirmed, { first: first.confirmed })
  return withDoubts(
    usual,
    'jsonSelect.v5, csv.v3 and xml.v3 get simpler settings than these. To review or store those, pass the option “reader”.',
  )
}

/** Proposes settings that the first readers accept, if they read the right cells. Questions that came with later readers become doubts. */
function proposeForFirstReaders(review: Review, best: SourceProposal): SourceProposal | undefined {
  const { response, choices, combine } = review
  if (choices.take === 'current' || choices.valid || choices.entry === 'newest') return undefined
  const options = { nowMs: response.nowMs, combine, omitsZoneField: true, isForFirstReaders: true }
  for (const time of choices.time ? [choices.time] : [undefined, best.confirmed?.time?.paths.slice(0, 1), []]) {
    const proposed = proposeSource(response.text, { ...choices, time }, options)
    const first = askAboutValue({ ...proposed, questions: proposed.questions.filter(({ choice }) => choice !== 'entry') }, choices, combine)
    // Dropping the time must not evade a question about it, or a fault.
    if (!isComplete(first) || !first.confirmed) return undefined
    if (!fitsFirstReaders(first.confirmed)) continue
    if (!readsRightCells(review, first, best)) return undefined
    const open = best.questions.map(({ text, choice }) => `${text} The summary says what is assumed. The choice “${choice}” settles it.`)
    return withDoubts(
      first,
      ...(open.length > 0 ? open : ['Sources and the newest readers follow this source’s times and rows more exactly.']),
    )
  }
  return undefined
}

/**
 * The right cells are those that `best` reads. While it has a question, they are the picked cell, or those of an answer. The ends of a
 * series do not count as answers, because the last hour of a forecast is rarely meant.
 */
function readsRightCells({ response, choices, combine }: Review, first: SourceProposal, best: SourceProposal): boolean {
  const cells = first.result?.valuePaths.join()
  const readsSame = ({ result }: SourceProposal) => result?.valuePaths.join() === cells
  if (isComplete(best)) return readsSame(best)
  const picked = parsePath(choices.value ?? '')
  if (picked && formatPath(picked) === cells) return true
  const answers = best.questions.flatMap(({ options }) => options).filter(({ choices: { take } }) => take !== 'newest' && take !== 'oldest')
  return answers.some((answer) => readsSame(reviewSource(response, { ...choices, ...answer.choices }, combine)))
}

const hasNewerTime = ({ confirmed }: SourceProposal): boolean =>
  confirmed?.time !== undefined && (confirmed.time.numbered !== undefined || hasNewerNotation(confirmed.time))

const selectionOf = ({ confirmed, result }: SourceProposal): string =>
  canonicalJson([result?.value, confirmed?.value.path, confirmed?.rows?.take, confirmed?.rows?.where].map((part) => part ?? null))

/** Keeps a time that only the newest readers understand only if it was chosen, or if the value depends on it. */
function withPlainTime({ response, choices, combine, limits }: LimitedReview, best: SourceProposal): SourceProposal {
  const { numbered, ...ownTime } = best.confirmed?.time ?? {}
  if (best.questions.length > 0 || !hasNewerTime(best) || !firstConfirmedSchema.safeParse({ ...best.confirmed, time: ownTime }).success)
    return best
  for (const time of [choices.time, choices.time ?? (numbered ? best.confirmed?.time?.paths.slice(0, 1) : [])]) {
    const plain = proposeSource(response.text, { ...choices, time }, { ...limits, nowMs: response.nowMs, combine, omitsZoneField: true })
    if (plain.questions.length > 0 || hasNewerTime(plain) || selectionOf(plain) !== selectionOf(best)) continue
    const doubt = `With Sources or the newest reader, choose time: ${JSON.stringify(best.confirmed?.time?.paths)} to read the exact time.`
    return plain.confirmed?.time?.timeZone ? plain : withDoubts(plain, doubt)
  }
  return best
}
