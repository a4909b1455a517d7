import * as z from 'zod'
import { Fault, type FaultData } from '../../../bricks/kit'
import { assumptionsOf, describeReading } from '../../cli/confirm/describe-source'
import { type FetchedResponse, fetchRequest } from '../../cli/confirm/fetch-response'
import { graphNodeSchema } from '../../workflow/graph/graph'
import { asProposed, COMBINATIONS, sourceChoicesSchema } from '../../workflow/source'
import { withRoomFor } from '../../workflow/source/entries/size-limit'
import type { ConfirmOptions, ConfirmResult, Source, SourceChoices } from '../source-types'
import { READERS, reviewForReader } from './review-for-reader'
import { withSources } from './sources'

const argumentsSchema = z.object({
  source: z.union([z.strictObject({ response: z.string() }), z.looseObject({ url: z.string() })], 'Pass { response } or { url }.'),
  choices: sourceChoicesSchema,
  combine: z.enum(COMBINATIONS).optional(),
  reader: z.enum(Object.keys(READERS)).optional(),
})

const ASSUMED_FINAL = 'The value is taken as a final result, so it has no max age. For a live value, choose final: false.'

const reasonOf = ({ code, message, remedy }: FaultData) => ({ reason: { code, message, remedy } })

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
  // A reader with a condition gives null until it is met, which no age guard accepts.
  const proposal = reviewForReader(
    { response, choices: { ...choices, final: choices.final ?? true }, combine: options.combine },
    options.reader,
  )
  const { response: opened, confirmed, result, rows, guards, doubts, questions, fault } = proposal
  if (!opened || !confirmed || !result || questions.length > 0) return { ok: false, questions, ...(fault && reasonOf(fault)) }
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
    guards: options.reader === 'sources.v2' || options.reader === 'sources.v3' ? asProposed(guards) : guards,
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
