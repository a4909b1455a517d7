import type { InputTypes, SettleAccount } from '../../../bricks/kit'
import { type Catalogue, findBrick } from './catalogue'
import type { Step } from './plan'
import { typeOf } from './port-fit'
import type { ResolvedNode } from './resolve'
import { constantsAt } from './typed-inputs'

type PlanStep = Pick<Step, 'id' | 'brick' | 'version' | 'config' | 'inputs'>

/** A bundle’s content, or a compiled workflow. */
export interface Content {
  plan: { steps: readonly PlanStep[] }
  types: Readonly<Record<string, string>>
}

/** Returns the Safe that a node without errors makes its calls from, if it has one. */
export const accountOfNode = ({ brick, config, inputTypes, constants = {} }: ResolvedNode): SettleAccount | undefined =>
  config && brick.settle?.account?.({ config, inputs: inputTypes, constants })

/** Returns the text of each input of a step that a Constant feeds. */
export const constantsOfStep = ({ id, inputs }: PlanStep, { plan }: Pick<Content, 'plan'>): Record<string, string> =>
  constantsAt(
    Object.entries(inputs).map(([port, from]) => ({ from, to: { node: id, port } })),
    new Map(plan.steps.map((step) => [step.id, step])),
  )

/** Returns the wire type at each input of a step. */
export const inputTypesOfStep = ({ inputs }: PlanStep, { types }: Pick<Content, 'types'>): InputTypes =>
  Object.fromEntries(Object.entries(inputs).map(([name, { node, port }]) => [name, typeOf(types[`${node}.${port}`] ?? 'json')]))

/** Returns the Safe that a step makes its calls from, with the rules and allowances that it needs. Undefined for any other step. */
export function accountOf(content: Content, catalogue: Catalogue, node: string): SettleAccount | undefined {
  const step = content.plan.steps.find(({ id }) => id === node)
  const settle = step && findBrick(catalogue, step.brick, step.version)?.settle
  return (
    step && settle?.account?.({ config: step.config, inputs: inputTypesOfStep(step, content), constants: constantsOfStep(step, content) })
  )
}
