import { Fault, type FaultData } from '../../../bricks/kit'
import { openConfirmed } from '../../../bricks/kit/confirmed/open-text'
import { readConfirmed } from '../../../bricks/kit/confirmed/read-confirmed'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import { type Combination, type Guards, proposeSource, type SourceChoices, type SourceProposal } from '../../workflow/source'
import type { FetchedResponse } from './fetch-response'

const MAX_OPTIONS = 8

/**
 * Proposes how to read a response. The editor shows a proposed value before anyone confirms it, whereas a program may never look. So here
 * the value is a question, unless it was chosen or the response offers nothing else.
 */
export function reviewSource(
  { text, nowMs }: FetchedResponse,
  choices: SourceChoices,
  combine: Combination | undefined,
  given: Guards = {},
  { ignoresAnnounced = false } = {},
): SourceProposal {
  const proposal = proposeSource(text, choices, { ignoresAnnounced, nowMs, combine, openingHours: given.openingHours })
  // A max age that the user gave answers how often the source publishes.
  if ('maxAgeMs' in given) proposal.optionalQuestions = proposal.optionalQuestions.filter(({ choice }) => choice !== 'publishes')
  return askAboutValue(proposal, choices, combine)
}

/** Adds the questions of {@link reviewSource} to a proposal. */
function askAboutValue(proposal: SourceProposal, choices: SourceChoices, combine: Combination | undefined): SourceProposal {
  const { suggestions, confirmed } = proposal
  if (proposal.questions[0]?.choice === 'table') return { ...proposal, questions: proposal.questions.slice(0, 1) }
  const rows = confirmed?.rows
  const picksRow = rows && !rows.total && rows.take !== 'newest' && rows.take !== 'current' && !choices.take && !choices.where
  if (choices.value !== undefined || suggestions.length === 0 || (suggestions.length === 1 && !picksRow))
    return choices.take || combine ? proposal : askBeforeSum(proposal)
  const options = suggestions.slice(0, MAX_OPTIONS).map(({ path, text }) => ({ label: text, choices: { value: path } }))
  const column = confirmed && rows ? [{ label: 'all rows', choices: { value: confirmed.value.path, take: 'all' as const } }] : []
  // The other questions are about a value that may not be the one that is meant.
  return { ...proposal, questions: [{ choice: 'value', text: 'Which value should be read?', options: [...options, ...column] }] }
}

/** Asks before rows are added up that nobody chose to add, unless their total shows that they belong together. */
function askBeforeSum(proposal: SourceProposal): SourceProposal {
  const { confirmed, result, rows, questions } = proposal
  const paths = result?.valuePaths ?? []
  if (confirmed?.rows?.take !== 'all' || confirmed.rows.total || paths.length < 2 || questions.length > 0) return proposal
  const counted = rows.filter(({ role }) => role === 'include')
  const single = paths
    .slice(0, MAX_OPTIONS)
    .map((value, at) => ({ label: `only ${counted[at]?.label || 'this row'}`, choices: { value, take: 'one' as const } }))
  const options = [{ label: `the sum of ${paths.length} rows`, choices: { take: 'all' as const } }, ...single]
  return { ...proposal, questions: [{ choice: 'take', text: 'Should a run add up the rows, or read one of them?', options }] }
}

/** Returns the fault with which a run would refuse this response, if it would. */
export function findDeparture(
  { text, nowMs }: FetchedResponse,
  confirmed: Confirmed,
  format: NonNullable<SourceChoices['format']>,
): FaultData | undefined {
  try {
    readConfirmed(openConfirmed(text, format, confirmed), confirmed, nowMs)
    return undefined
  } catch (error) {
    if (error instanceof Fault) return error.toJSON()
    throw error
  }
}
