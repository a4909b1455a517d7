import { formatSetting } from '@/app/_format/format-setting'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { outlineOf } from '@/app/_graph/previews/outline'
import type { GraphDescription } from '@/app/_schemas'
import { brickLabel, type Catalogue, expandGraph, findBrick, type Graph, type GraphNode, ID_PREFIX, ROWS } from '@/engine/core'
import { formFields } from '../inspector/schema-fields'

type Settings = GraphDescription['settings'][string]

/** Returns what a read-only view of a graph shows, so that the view needs neither the compiler nor the bricks. */
export function describeGraph(packed: Graph, catalogue: Catalogue): GraphDescription {
  const { graph, instances } = expandGraph(packed)
  const bricks = [
    ...graph.nodes.map((node) => {
      const brick = findBrick(catalogue, node.brick, node.version)
      const settings = configOf(node).map(([name, value]): Settings[number] => {
        const schema = brick && formFields(brick).find((field) => field.name === name)?.schema
        return { name, title: schema?.title ?? name, text: formatSetting(value, { schema, path: [name], multiline: true }) }
      })
      return { id: node.id, title: brickLabel(node, brick), settings }
    }),
    ...[...instances].map(([id, { node, definition }]) => {
      const settings = configOf(node).map(([name, value]): Settings[number] => {
        if (name === ROWS && definition.repeat)
          return { name, title: definition.repeat.label, text: formatSetting(value, { multiline: true }) }
        const parameter = definition.parameters.find((one) => one.name === name)
        return { name, title: parameter?.label || name, text: parameter ? formatParameter(parameter, value) : formatSetting(value) }
      })
      return { id, title: node.name ?? definition.name, settings }
    }),
  ]
  return {
    outline: outlineOf(packed, catalogue),
    titles: Object.fromEntries(bricks.map(({ id, title }) => [id, title])),
    settings: Object.fromEntries(bricks.map(({ id, settings }) => [id, settings])),
  }
}

const configOf = ({ config }: GraphNode) => Object.entries(config).filter(([name]) => name !== ID_PREFIX)
