import * as z from 'zod'
import { Fault, type FaultData } from '../../../bricks/kit'
import { assumptionsOf, describeReading } from '../../cli/confirm/describe-source'
import { type FetchedResponse, fetchRequest } from '../../cli/confirm/fetch-response'
import { reviewSource } from '../../cli/confirm/review-source'
import { graphNodeSchema } from '../../workflow/graph/graph'
import { asProposed, COMBINATIONS, sourceChoicesSchema } from '../../workflow/source'
import { withRoomFor } from '../../workflow/source/entries/size-limit'
import type { ConfirmOptions, ConfirmResult, Source, SourceChoices } from '../source-types'
import { reviewWithAssumptions } from './assume-answers'
import { withSources } from './sources'

const argumentsSchema = z.object({
  source: z.union([z.strictObject({ response: z.string() }), z.looseObject({ url: z.string() })], 'Pass { response } or { url }.'),
  choices: sourceChoicesSchema,
  combine: z.enum(COMBINATIONS).optional(),
  reader: z
    .string()
    .regex(/^(jsonSelect|csv|xml|sources)\.v\d+$/, 'Name a reader as in `bricks`, such as csv.v6.')
    .optional(),
})

/** The format that each reader reads. Sources reads all of them. */
const FORMATS: Record<string, string> = { jsonSelect: 'json', csv: 'csv', xml: 'xml' }
/** Programs that name one of these readers, or none, get doubts instead of the questions about dated entries and future rows. */
const ASSUMING_READERS = [undefined, 'jsonSelect.v5', 'csv.v3', 'xml.v3']

const ONLY_SOURCES_WAITS = 'Only Sources waits for the day of a value that is dated ahead. Every other reader uses such a value at once.'
const ASSUMED_FINAL = 'The value is taken as a final result, so it has no max age. For a live value, choose final: false.'

const reasonOf = ({ code, message, remedy }: FaultData) => ({ reason: { code, message, remedy } })

const refusal = (message: string, remedy: string): ConfirmResult => ({
  ok: false,
  questions: [],
  reason: { code: 'bad_confirmation', message, remedy },
})

/** Implements `confirmSource`. */
export async function confirmResponse(source: Source, choices: SourceChoices, options: ConfirmOptions): Promise<ConfirmResult> {
  const { error } = argumentsSchema.safeParse({ source, choices, combine: options.combine, reader: options.reader })
  if (error) throw new RangeError(`The arguments of confirmSource are not valid:\n${z.prettifyError(error)}`)
  let response: FetchedResponse
  try {
    response =
      source.response === undefined
        ? await fetchRequest(settingsOf(source), choices.format, (built, work) => withSources(built, options, work))
        : { text: source.response, nowMs: options.nowMs ?? Date.now() }
  } catch (error) {
    if (error instanceof Fault) return { ok: false, questions: [], ...reasonOf(error) }
    throw error
  }
  const { reader, combine } = options
  const format = FORMATS[reader?.split('.')[0] ?? '']
  if (format && choices.announced === 'wait') return refusal(`${reader} cannot wait for the day of a value.`, 'Use Sources.')
  const review = (chosen: SourceChoices) => reviewSource(response, chosen, combine, {}, { ignoresAnnounced: format !== undefined })
  // A reader with a condition gives null until it is met, which no age guard accepts.
  const chosen = { ...choices, final: choices.final ?? true }
  const proposal = ASSUMING_READERS.includes(reader) ? reviewWithAssumptions(review, chosen) : review(chosen)
  const { response: opened, confirmed, result, rows, guards, doubts, questions, fault } = proposal
  if (format && opened && opened.format !== format) {
    const message = `The response is ${opened.format.toUpperCase()}, which ${reader} does not read.`
    return refusal(message, 'Name another “reader”, or choose the “format”.')
  }
  if (!opened || !confirmed || !result || questions.length > 0) return { ok: false, questions, ...(fault && reasonOf(fault)) }
  if (!reader && confirmed.time?.announced === 'wait') doubts.push(ONLY_SOURCES_WAITS)
  const request = source.response === undefined ? settingsOf(source) : {}
  const { maxBytes } = withRoomFor(response.text, request)
  if (maxBytes !== request.maxBytes) doubts.push(`The response is large. Set maxBytes of its request to ${maxBytes}.`)
  return {
    ok: true,
    format: opened.format,
    settings: { confirmed },
    value: result.value,
    time: result.time,
    rows: rows.map(({ label, role }) => ({ label, role })),
    guards: reader?.startsWith('sources.') ? asProposed(guards) : guards,
    summary: [
      ...describeReading(confirmed, result, options.combine),
      ...(confirmed.when && choices.final === undefined ? [ASSUMED_FINAL] : []),
      ...assumptionsOf(proposal, guards).map(
        ({ text, assumed, choice }) => `${text} Assumed: ${assumed.toLowerCase()}. The choice “${choice}” changes that.`,
      ),
    ],
    doubts,
  }
}

/** Leaves out the settings that are undefined, as a workflow file would. */
const settingsOf = (source: Source) => graphNodeSchema.shape.config.parse(JSON.parse(JSON.stringify(source)))
