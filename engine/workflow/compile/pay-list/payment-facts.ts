import type { Brick } from '../../../../bricks/kit'
import type { PaymentFacts } from '../../../../bricks/kit/definition/execute'
import { isOptionalField } from '../../../../bricks/kit/pay-list/filters'
import { fieldsRead } from '../../../../bricks/kit/pay-list/reads'
import { type Catalogue, findBrick } from '../catalogue'
import type { PlanSteps } from './filter-fields'

/** Whether a brick hands a list on without looking at its items. */
export const passesListOn = ({ loop, flow, kind }: Brick): boolean =>
  Boolean(loop ?? flow?.checksAge) || kind === 'agree' || kind === 'flow'

/** Follows a step’s rows through the bricks that only select or pass them on, to those that pay them. */
export function paymentFactsOf(id: string, plan: PlanSteps, catalogue: Catalogue): PaymentFacts {
  /** The steps that output the rows, each with the steps that the rows have passed up to there. */
  const carriers = new Map<string, PlanSteps>([[id, []]])
  const lists = plan.flatMap((step) => {
    const wires = Object.entries(step.inputs).filter(([port, { node }]) => port !== 'run' && carriers.has(node))
    const brick = wires.length > 0 ? findBrick(catalogue, step.brick, step.version) : undefined
    if (!brick) return []
    const passed = new Set(wires.flatMap(([, { node }]) => carriers.get(node) ?? []))
    const use = brick.data?.itemUse?.(step.config)
    if (passesListOn(brick) || use === 'passes' || use === 'filters' || use === 'picks') carriers.set(step.id, [...passed, step])
    const list = brick.data?.payList?.(step.config)
    const wire = wires.find(([port]) => port === list?.port)
    return list && wire ? [{ ...list, passed: carriers.get(wire[1].node) ?? [] }] : []
  })
  if (lists.length === 0) return { isOnlyPaid: false }
  return {
    paidFields: lists.flatMap(({ reads }) => fieldsRead(reads)),
    paidFilters: lists.flatMap(({ passed, optionalFields }) =>
      passed
        .flatMap(({ brick, version, config }) => findBrick(catalogue, brick, version)?.data?.itemFilter?.(config) ?? [])
        .map((filter) => ({ ...filter, fields: filter.fields.filter((name) => !isOptionalField(name, optionalFields)) })),
    ),
    isOnlyPaid: isOnlyPaid(id, plan, catalogue),
  }
}

/** Only the agreement on identical values may lie in between, because any other brick may have a setting that names a field. */
function isOnlyPaid(id: string, plan: PlanSteps, catalogue: Catalogue): boolean {
  const carriers = new Set([id])
  const readers = plan.flatMap((step) =>
    Object.entries(step.inputs).flatMap(([port, { node }]) => {
      if (port === 'run' || !carriers.has(node)) return []
      if (step.brick !== 'identical') return [{ step, port }]
      carriers.add(step.id)
      return []
    }),
  )
  const [reader] = readers
  if (!reader || readers.length > 1) return false
  const { step, port } = reader
  return findBrick(catalogue, step.brick, step.version)?.data?.payList?.(step.config)?.port === port
}
