import { formatPath, parsePath } from '../../../bricks/kit/confirmed/path'
import type { SourceChoices, SourceProposal } from '../../workflow/source'

type Review = (choices: SourceChoices) => SourceProposal

const isSeriesEnd = ({ take }: SourceChoices): boolean => take === 'newest' || take === 'oldest'
const cellsOf = ({ result }: SourceProposal) => result?.valuePaths.join()

/**
 * Reviews a source, and turns the questions about dated entries and future rows into doubts. It assumes the picked entry and the newest
 * row, provided that this reads the picked cell or the current one. The last hour of a forecast, for example, is rarely meant.
 */
export function reviewWithAssumptions(review: Review, choices: SourceChoices): SourceProposal {
  const asked = review(choices)
  if (asked.questions.length === 0) return asked
  const answers = asked.questions.flatMap(({ options }) => options.map((option) => option.choices))
  const isAboutFutureRows = answers.some(({ take }) => take === 'current')
  const isAboutEntry = asked.questions.some(({ choice }) => choice === 'entry')
  if (!isAboutFutureRows && !isAboutEntry) return asked

  const assumed = review({ ...choices, ...(isAboutEntry && { entry: 'same' }), ...(isAboutFutureRows && { take: 'newest' }) })
  if (!assumed.result || assumed.questions.length > 0) return asked
  const picked = parsePath(choices.value ?? '')
  const readsPickedCell = picked && formatPath(picked) === cellsOf(assumed)
  const readsSame = (answer: SourceChoices) => !isSeriesEnd(answer) && cellsOf(review({ ...choices, ...answer })) === cellsOf(assumed)
  if (!readsPickedCell && !answers.some(readsSame)) return asked
  const doubts = asked.questions.map(({ text, choice }) => `${text} The summary says what is assumed. The choice “${choice}” settles it.`)
  return { ...assumed, doubts: [...assumed.doubts, ...doubts] }
}
