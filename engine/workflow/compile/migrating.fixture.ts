import * as z from 'zod'
import { bricks } from '../../../bricks'
import { defineBrick } from '../../../bricks/kit'
import { type BrickDefinition, type Graph, type GraphNode, graphSchema } from '../graph/graph'
import { catalogueOf } from './catalogue'

/** Version 1 counted its delay in seconds, and took the label “old” for something else. */
const delay = defineBrick({
  id: 'delay',
  version: 2,
  kind: 'transform',
  title: 'Delay',
  summary: 'Gives its delay.',
  icon: 'clock',
  needs: [],
  config: z.object({ delay: z.number().default(0), label: z.string().default('') }),
  inputs: {},
  outputs: { value: 'text' },
  summaryPhrase: () => 'give a delay',
  execute: ({ config }) => ({ value: String(config.delay) }),
  migrate({ settings }) {
    const migrated = { ...settings, ...(typeof settings.delay === 'number' && { delay: settings.delay * 1000 }) }
    return settings.label === 'old'
      ? { verdict: 'reinterpreted', change: 'The label differs.', settings: migrated }
      : { verdict: 'same', settings: migrated }
  },
})

export const catalogue = catalogueOf([...bricks, delay])

export const nodeOf = (id: string, brick: string, config: GraphNode['config'] = {}): GraphNode => ({
  id,
  brick,
  version: 1,
  config,
  position: { x: 0, y: 0 },
})

/** A workflow whose trigger starts each of `nodes`. */
export const graphOf = (nodes: GraphNode[], meta: Partial<Graph['meta']> = {}): Graph =>
  graphSchema.parse({
    format: 'phat.graph/4',
    name: 'Delays',
    nodes: [...nodes, nodeOf('start', 'manual')],
    wires: nodes.map(({ id }) => ({ from: { node: 'start', port: 'run' }, to: { node: id, port: 'run' } })),
    meta,
  })

/** A custom brick around Delay 1, whose parameters `label` and `delay` fill the settings that are named in `filled`. */
export const definitionOf = (filled: ('label' | 'delay')[]): BrickDefinition => ({
  id: 'custom:wait',
  version: 1,
  name: 'Wait',
  icon: '',
  help: '',
  parameters: filled.map((name) => ({
    name,
    label: name,
    type: name === 'label' ? 'text' : 'number',
    settings: [{ node: 'in', path: [name] }],
  })),
  inputs: [{ name: 'run', label: 'Run', type: 'signal', to: [{ node: 'in', port: 'run' }] }],
  outputs: [],
  nodes: [nodeOf('in', 'delay', { delay: 2, label: 'old' })],
  wires: [],
  targets: {},
})
