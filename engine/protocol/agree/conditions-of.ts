import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { PortRef } from '../../workflow/graph/graph'

/** Returns the outputs that the users of a step wait for (see `awaitedInput`), or undefined if one of them needs its value regardless. */
export function conditionsOf(id: string, steps: readonly BundleStep[], catalogue: Catalogue): PortRef[] | undefined {
  const users = steps.filter(({ inputs }) => Object.values(inputs).some(({ node }) => node === id))
  const conditions = users.flatMap(({ brick, version, config, inputs }) => {
    const port = findBrick(catalogue, brick, version)?.flow?.awaitedInput?.(config)
    const condition = port === undefined ? undefined : inputs[port]
    return condition && condition.node !== id ? [condition] : []
  })
  return users.length > 0 && conditions.length === users.length ? conditions : undefined
}
