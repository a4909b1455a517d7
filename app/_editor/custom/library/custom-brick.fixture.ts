import { type BrickDefinition, brickFile, type Graph, type GraphNode } from '@/engine/core'

/** A node at the origin. */
export const nodeOf = (id: string, brick: string, config: GraphNode['config'] = {}, version = 1): GraphNode => ({
  id,
  brick,
  version,
  config,
  position: { x: 0, y: 0 },
})

/** A custom brick’s definition, without ports, parameters or wires unless they are given. */
export const definitionOf = (parts: Partial<BrickDefinition> & Pick<BrickDefinition, 'nodes'>): BrickDefinition => ({
  id: 'custom:test',
  version: 1,
  name: 'Test',
  icon: 'box',
  help: '',
  parameters: [],
  inputs: [],
  outputs: [],
  wires: [],
  targets: {},
  ...parts,
})

/** The brick file of such a definition. */
export const fileOf = (parts: Parameters<typeof definitionOf>[0], nested: BrickDefinition[] = []): Graph =>
  brickFile(definitionOf(parts), nested)
