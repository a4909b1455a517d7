import { Fault } from '@/bricks/kit'
import { type BrickDefinition, type Catalogue, expandGraph, findDefinition, type Graph, listMigrations, upgradeGraph } from '@/engine/core'

/**
 * Migrates a custom brick as the workflow around it uses it, because a migration can depend on the wires and values of its instances. The
 * definition stays as it is if a change needs confirmation, or if the instances need different settings.
 */
export function migrateDefinition(definition: BrickDefinition, workflow: Graph, catalogue: Catalogue): BrickDefinition {
  const { parents } = expandGraph(workflow)
  const inside = listMigrations(workflow, catalogue).filter(({ node }) => parents.get(node)?.definition === definition)
  if (inside.length === 0 || inside.some(({ needsConfirmation }) => needsConfirmation)) return definition
  const ids = inside.map(({ node }) => node)
  try {
    const { definitions } = upgradeGraph(workflow, catalogue, ids).meta
    return findDefinition(definitions, { brick: definition.id, version: definition.version }) ?? definition
  } catch (error) {
    if (error instanceof Fault) return definition
    throw error
  }
}
