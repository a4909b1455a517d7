import { type Brick, Fault, type Json } from '../../../../bricks/kit'
import { formatPath } from '../../../../bricks/kit/confirmed/path'
import { isJsonObject } from '../../../../bricks/kit/json/json-fields'
import { parseResponse, startsLikeJson } from '../../../../bricks/kit/json-text/parse-response'
import type { OpenEnd } from '../../../../bricks/kit/pay-list/cells'
import { documentText } from '../../../../bricks/kit/text-fields'
import { sniffFormat } from '../../../../bricks/kit/text-format'
import { type Catalogue, findBrick, newestBrick } from '../../compile/catalogue'
import type { PlanSteps } from '../../compile/pay-list/filter-fields'
import { paymentFactsOf } from '../../compile/pay-list/payment-facts'
import type { GraphNode } from '../../graph/graph'
import { READERS } from '../draw-sources'
import type { ListChoices, ListQuestion } from './choices'
import type { ListInGraph } from './find-list'

/** A response, with the settings of the reader that takes the list from it. */
export interface OpenList {
  format: 'json' | 'csv'
  settings: GraphNode['config']
  /** Returns the rows that the reader outputs for a brick that pays these fields. @throws {Fault} */
  read(fields: readonly string[], explain: (note: string) => void): Json[]
  /** Returns the column in which a file ends without a line break, and its last cell, whether or not that row passes the filters. */
  findOpenEnd?(fields: readonly string[]): OpenEnd | undefined
  /** The whole response, as a brick gets it. */
  response: Json
  /** Returns what the JSON selects between the reader and the payment make of those rows. @throws {Fault} */
  select(rows: Json[]): Json[]
  /** The workflow, with these settings in the reader. */
  steps: PlanSteps
}

/** Finds the list in a response. A single reader directly after an HTTP fetch may be replaced by that of another format. @throws {Fault} */
export function openList(response: string, found: ListInGraph, catalogue: Catalogue, choices: ListChoices): OpenList | ListQuestion {
  const { reader, readers } = found
  const text = documentText(response)
  const format =
    reader?.fetch && readers.length === 1
      ? sniffFormat(text) === 'json' || startsLikeJson(text)
        ? 'json'
        : 'csv'
      : (reader?.format ?? 'json')
  const own = reader?.format === format ? reader.node.config : {}
  if (format === 'csv') {
    // A first row with an address is a payment, which would be lost as the header. A title may name an address too, but no amount.
    const lacksHeader =
      own.headerRow === undefined &&
      /^(?=.*(?:^|[,;\t|])[ "]*0x[\da-f]{40})(?=.*(?:^|[,;\t|])\W*(?!0x)\d)/i.test(
        text
          .trimStart()
          .split(/[\r\n]/, 1)[0]
          ?.slice(0, 2000) ?? '',
      )
    const { delimiter, headerRow = lacksHeader ? 0 : undefined } = choices
    const settings = { ...own, ...(delimiter && { delimiter }), ...(headerRow !== undefined && { headerRow }) }
    const brick = newestBrick(catalogue, READERS.csv.brick)
    const config = brick?.config.safeParse(settings).data
    if (!config)
      throw new Fault('bad_config', 'A setting of the CSV brick is not valid.', { remedy: 'Correct it, and confirm the list then.' })
    const steps = stepsWith(found, brick, settings)
    const facts = paymentFactsOf(reader?.node.id ?? '', steps, catalogue)
    const later = readers.slice(0, -1).filter(({ node }) => !node.disabled)
    return {
      format,
      settings,
      steps,
      response: text,
      findOpenEnd: (paidFields) => brick.data?.findOpenEnd?.(config, text, paidFields),
      read: (paidFields, explain) => asList(brick.data?.readPayRows?.(config, text, { ...facts, paidFields }, explain)),
      select: (rows) =>
        asList(
          later.reduceRight<Json | undefined>(
            (json, { node }) => selected(json ?? null, findBrick(catalogue, node.brick, node.version), node.config),
            rows,
          ),
        ),
    }
  }
  const json = parseResponse(text)
  const opened = (settings: GraphNode['config']): OpenList => {
    const brick = newestBrick(catalogue, READERS.json.brick)
    const rows = asList(reader ? selected(json, brick, settings) : json)
    const steps = stepsWith(found, brick, settings)
    return { format: 'json', settings, steps, response: json, read: () => rows, select: (all) => all }
  }
  if (!reader) return opened({})
  const current =
    choices.list === undefined && own.path !== undefined ? ifItFits(() => opened({ ...own, as: own.as ?? 'json' })) : undefined
  if (current) return current
  // A proposed path has no filter, and would pay the rows that this one leaves out.
  if (choices.list === undefined && hasFilter(own)) return opened({ ...own, as: own.as ?? 'json', take: 'all' })
  const paths = choices.list === undefined ? listsIn(json, []) : [choices.list]
  if (paths.length <= 1) return opened({ path: paths[0] ?? '$', as: 'json' })
  return { choice: 'list', text: 'Which list has the payments?', options: paths.map((list) => ({ label: list, choices: { list } })) }
}

/** Whether a reader’s settings leave out rows by their fields. */
export const hasFilter = ({ path, where }: GraphNode['config']): boolean =>
  (typeof path === 'string' && /\[\s*\?/.test(path)) || Object.keys(where ?? {}).length > 0

function selected(json: Json, brick: Brick | undefined, settings: GraphNode['config']): Json | undefined {
  const config = brick?.config.safeParse(settings).data
  if (config) return brick.data?.previewSelection?.(config, json)
  throw new Fault('bad_config', 'A setting of the JSON select brick is not valid.', { remedy: 'Correct it, and confirm the list then.' })
}

/** Returns undefined if a path leads to no list. A list with incomplete items is still the list, so that fault is passed on. */
function ifItFits(open: () => OpenList): OpenList | undefined {
  try {
    return open()
  } catch (error) {
    if (error instanceof Fault && error.code !== 'item_missing') return undefined
    throw error
  }
}

/** The reader’s step may be missing, because its settings were incomplete. */
function stepsWith({ steps, reader }: ListInGraph, brick: Brick | undefined, settings: GraphNode['config']): PlanSteps {
  const config = brick?.config.safeParse(settings).data
  if (!reader || !brick || !config) return steps
  const { id } = reader.node
  const inputs = steps.find((step) => step.id === id)?.inputs ?? {}
  return [{ id, brick: brick.id, version: brick.version, config, inputs }, ...steps.filter((step) => step.id !== id)]
}

function asList(value: Json | undefined): Json[] {
  if (Array.isArray(value)) return value
  throw new Fault('not_a_list', 'The response has no list at this place.', {
    remedy: 'Check that the response is the pay list, and that a JSON select or CSV brick takes the rows from it.',
  })
}

/** Empty lists count too: beside the list of paid invoices, an empty one may be that of the open ones. */
function listsIn(json: Json, keys: string[]): string[] {
  if (Array.isArray(json)) return [formatPath(keys)]
  return isJsonObject(json) && keys.length < 4
    ? Object.entries(json)
        .flatMap(([key, value]) => listsIn(value, [...keys, key]))
        .slice(0, 12)
    : []
}
