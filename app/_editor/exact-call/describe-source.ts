import { type Catalogue, type Graph, type PortRef, portLabel } from '@/engine/core'
import { brickTitle } from '../deploy/brick-title'
import { valueLabelOf } from '../frequency/condition-subject'
import { exactCallTexts as texts } from './texts'

/** Says where a wired argument comes from. The value’s name goes first, because several bricks may have the same title. */
export function describeSource(output: PortRef, graph: Graph, catalogue: Catalogue): string {
  const brick = brickTitle(graph, catalogue, output.node) ?? output.node
  const name = valueLabelOf(output, graph, catalogue)
  const isNamed = name !== undefined && name !== output.port && name !== brick
  return isNamed ? texts.namedWire(name, brick) : texts.wire(brick, portLabel(output.port))
}
