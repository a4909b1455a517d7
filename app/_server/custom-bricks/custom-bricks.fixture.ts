import { type BrickDefinition, emptyGraph, type Graph, type GraphNode, type Wire, withReusables } from '@/engine/core'

/** A node of version 1, unless `brick` ends in `@version`. */
export function node(id: string, brick: string, config: GraphNode['config'] = {}): GraphNode {
  const [name = '', version = '1'] = brick.split('@')
  return { id, brick: name, version: Number(version), config, position: { x: 0, y: 0 } }
}

/** A wire, written as `node.port>node.port`. */
export function wire(text: string): Wire {
  const [fromNode = '', fromPort = '', toNode = '', toPort = ''] = text.split(/[.>]/)
  return { from: { node: fromNode, port: fromPort }, to: { node: toNode, port: toPort } }
}

/** A custom brick that fetches a URL, unless `changes` says otherwise. */
export const definitionOf = (name: string, changes: Partial<BrickDefinition> = {}): BrickDefinition => ({
  id: `custom:${name}`,
  version: 1,
  name,
  icon: 'box',
  help: '',
  parameters: [],
  inputs: [],
  outputs: [],
  nodes: [node('fetch', 'http-fetch@3', { url: 'https://example.com/', headers: { zebra: '1', ant: '2' } })],
  wires: [],
  targets: {},
  ...changes,
})

/** A graph with these parts. */
export const graphOf = (nodes: GraphNode[], wires: string[], definitions: BrickDefinition[]): Graph =>
  withReusables({ ...emptyGraph('Packed'), nodes, wires: wires.map(wire) }, { definitions })
