import { formatPath } from '../../../../bricks/kit/confirmed/path'
import { contentOf, find, type Location } from '../../../../bricks/kit/confirmed/source'
import type { TextType } from '../../../../bricks/kit/confirmed/text-types'
import type { SourceChoices } from '../choices'
import { proposeSource, type SourceProposal } from '../confirm-source'
import type { ConfirmedSource } from '../draw-sources'
import { attempt } from '../fields'
import { openResponse } from '../open-response'
import { fieldTypeOf } from './field-type'

/** How one field of a response becomes a value. */
interface FieldProposal {
  /** The choices from which the step “Confirm a source” starts. */
  choices: SourceChoices
  textAs: TextType | undefined
  /** Absent if the user has to answer a question first. */
  source?: Omit<ConfirmedSource, 'request'>
  doubts: string[]
}

const TIME_CHOICES: readonly string[] = ['time', 'dateOrder', 'timeZone']

/**
 * Proposes how to read the field that the user has clicked. It has the checks of a confirmed source, but no guessed limits: no range,
 * and a max age only if the response’s rows show how often the source publishes.
 */
export function proposeField(text: string, location: Location, nowMs: number): FieldProposal {
  const opened = attempt(() => openResponse(text, {}, { nowMs }).source)
  const type = fieldTypeOf(location, opened && attempt(() => contentOf(opened, find(opened, location).value)))
  const textAs = type === 'text' ? undefined : type
  const choices: SourceChoices = { value: formatPath(location), ...(type && { as: 'text' }) }
  const propose = (more: SourceChoices) =>
    proposeSource(text, { ...choices, ...more }, { nowMs, ignoresAnnounced: true, omitsGuesses: true })
  const first = propose({})
  // The time of a single value would only be used by a max age, so it is not worth a question.
  const asksOnlyForTime = first.questions.length > 0 && first.questions.every(({ choice }) => TIME_CHOICES.includes(choice))
  const proposal = asksOnlyForTime && !first.confirmed?.rows ? propose({ time: [] }) : first
  const { response, confirmed, questions, guards, doubts } = proposal
  if (!response || !confirmed || questions.length > 0 || !readsOnly(proposal, location)) return { choices, textAs, doubts: [] }
  return { choices, textAs, source: { format: response.format, confirmed, guards }, doubts }
}

/** Whether a proposal reads the field at `location` and no other. It may prefer another row, such as the newest of a series. */
export const readsOnly = ({ result }: Pick<SourceProposal, 'result'>, location: Location): boolean =>
  result?.valuePaths.length === 1 && result.valuePaths[0] === formatPath(location)
