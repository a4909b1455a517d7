import type { AccountItem, Hex, PortValues } from '../../../../bricks/kit'
import { type Content, inputTypesOfStep } from '../accounts'
import { type Catalogue, findBrick } from '../catalogue'
import { filterFieldsOf } from './filter-fields'

/** Returns the items that a step pays from a Safe, in the payload’s order. `inputs` are those of the step’s trace. @throws {Fault} */
export function accountItemsOf(content: Content, catalogue: Catalogue, node: string, inputs: PortValues): AccountItem[] {
  const step = content.plan.steps.find(({ id }) => id === node)
  const settle = step && findBrick(catalogue, step.brick, step.version)?.settle
  const filterFields = filterFieldsOf(content.plan.steps, catalogue, node)
  return (step && settle?.items?.({ config: step.config, inputs, inputTypes: inputTypesOfStep(step, content), filterFields })) ?? []
}

/** Returns the key of each id in such a step’s inputs, even if they cannot be encoded. It is undefined for an item without a valid id. */
export function listedKeysOf(content: Content, catalogue: Catalogue, node: string, inputs: PortValues): (Hex | undefined)[] {
  const step = content.plan.steps.find(({ id }) => id === node)
  const settle = step && findBrick(catalogue, step.brick, step.version)?.settle
  return (step && settle?.listedKeys?.({ config: step.config, inputs, inputTypes: inputTypesOfStep(step, content) })) ?? []
}
