import type { Json } from '../../../../bricks/kit'
import { keepReadFields } from '../../../../bricks/kit/pay-list/read-fields'
import type { PayList } from '../../../../bricks/kit/pay-list/schema'
import { type Catalogue, findBrick } from '../catalogue'
import type { PlanSteps } from './filter-fields'

/** The max size of one worker’s values at an agree brick, in a workflow that pays a list row by row. */
export const MAX_PAY_LIST_VOTE_BYTES = 393_216

/** What to do about a pay list that exceeds that size. A hash of the list would not do, because it cannot be paid. */
export const PAY_LIST_SIZE_REMEDY =
  'Remove the paid rows from the list, or leave them out before the agreement, with “Rows where” in CSV or a filter in JSON select. The chain remembers their ids. Pay a longer list in parts, with the same job.'

/** Why the unread columns of such a list still count. */
export const UNREAD_FIELDS_REMEDY =
  'Columns that nothing reads are left out only if Identical gets the rows themselves, and only filters and Safe calls read its value.'

/**
 * Returns the rows at the agree brick `id` without the fields that no later step reads. Returns undefined if a step could read any field,
 * or if the brick does not agree on exact values.
 */
export function withoutUnreadFields(rows: Json | undefined, id: string, plan: PlanSteps, catalogue: Catalogue): Json[] | undefined {
  const steps = plan.map((step) => ({ ...step, definition: findBrick(catalogue, step.brick, step.version) }))
  const isExact = steps.find((step) => step.id === id)?.definition?.agreement?.isExact
  if (!isExact || !Array.isArray(rows)) return undefined
  const carriers = new Set([id])
  const lists: PayList[] = []
  for (const { id: reader, inputs, config, definition } of steps) {
    const ports = Object.entries(inputs).flatMap(([port, { node }]) => (port !== 'run' && carriers.has(node) ? port : []))
    for (const port of ports) {
      const list = definition?.data?.payList?.(config)
      const passesRows =
        definition?.data?.itemFilter?.(config).readsOnlyFields || (port === 'value' && definition?.flow?.passesValue?.(config))
      if (list && port === list.port) lists.push(list)
      else if (passesRows) carriers.add(reader)
      else return undefined
    }
  }
  // The filters before the agreement count too, because the paying brick holds a row that lacks one of their fields.
  const filtered = steps.flatMap(({ definition, config }) => definition?.data?.itemFilter?.(config).fields ?? [])
  return lists.length > 0 ? keepReadFields(rows, lists, filtered) : undefined
}
