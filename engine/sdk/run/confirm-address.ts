import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { UsageError } from '../../cli/command'
import { addressChoicesSchema, selectorOf } from '../../cli/confirm/address/choices'
import { assumptionsIn } from '../../cli/confirm/address/print-address'
import { type AddressSource, describeLimits, selectedIn, selectedWarningsIn } from '../../cli/confirm/address/review-address'
import type { Network } from '../../cli/confirm/fetch-response'
import { type Destination, findSourcesBrick, joinSources } from '../../cli/confirm/join-sources'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { addressQuerySchema } from '../../workflow/source/address'
import type { AddressChoices, ConfirmAddressOptions, ConfirmAddressResult } from '../address-types'
import { readWorkflow } from '../read-workflow'
import { withSources } from './sources'

const argumentsSchema = z.object({
  source: addressQuerySchema.pick({ chain: true, address: true }).strict(),
  choices: addressChoicesSchema.extend({ recipe: z.boolean().optional() }),
})

/** Implements `confirmAddress`. */
export async function confirmContract(
  source: { chain: string; address: string },
  choices: AddressChoices,
  options: ConfirmAddressOptions,
): Promise<ConfirmAddressResult> {
  const { data, error } = argumentsSchema.safeParse({ source, choices })
  if (error) throw new RangeError(`The arguments of confirmAddress are not valid:\n${z.prettifyError(error)}`)
  const { recipe, ...ofAddress } = data.choices
  try {
    return await confirm({ ...data.source, choices: ofAddress }, destinationOf(options, recipe), options)
  } catch (error) {
    if (error instanceof UsageError) throw new RangeError(error.message, { cause: error })
    if (!(error instanceof Fault)) throw error
    const { code, message, remedy } = error
    return { ok: false, candidates: [], questions: [], reason: { code, message, remedy } }
  }
}

function destinationOf({ workflow, node }: ConfirmAddressOptions, recipe: boolean | undefined): Destination {
  if (workflow === undefined)
    return { feed: { recipe, name: undefined, settings: {} }, isDrawn: true, recipeOption: 'the choice `recipe: true`' }
  if (recipe) throw new RangeError('The choice “recipe” needs a new feed. In a workflow, change the settings of its bricks.')
  const parsed = readWorkflow(workflow)
  if (!parsed.ok) throw new RangeError(`The workflow is not valid: ${parsed.diagnostics[0]?.message}`)
  return { graph: parsed.graph, node: findSourcesBrick(parsed.graph, node, 'node:') }
}

async function confirm(source: AddressSource, to: Destination, options: ConfirmAddressOptions): Promise<ConfirmAddressResult> {
  const network: Network = (built, work) => withSources(built, options, work)
  const context = { network, nowMs: options.nowMs ?? Date.now(), catalogue: await loadWholeCatalogue() }
  const { addresses = [], graph, notes = [], warnings = [] } = await joinSources({ addresses: [source], urls: [] }, to, context)
  const [review] = addresses
  const candidates = (review?.candidates ?? []).map(({ entry, assumptions: _, ...rest }) => ({ select: selectorOf(entry), ...rest }))
  if (!review || !graph) return { ok: false, candidates, questions: review?.questions ?? [] }
  const selected = selectedIn(review)
  return {
    ok: true,
    workflow: graph,
    settings: { pair: review.pair, sources: JSON.parse(JSON.stringify(selected.map(({ entry }) => entry))) },
    candidates,
    summary: [
      review.summary,
      ...assumptionsIn(review),
      ...review.optionalQuestions.flatMap(({ text, assumed, choice }) =>
        assumed === undefined ? [] : `${text} Assumed: ${assumed}. The choice “${choice}” changes that.`,
      ),
      ...selected.map(({ entry }) => `${entry.name}: ${describeLimits(entry)}.`),
      ...notes,
    ],
    doubts: [...review.doubts, ...selectedWarningsIn(review), ...review.notes],
    warnings,
  }
}
