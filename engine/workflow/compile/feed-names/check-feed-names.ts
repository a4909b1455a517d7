import type { Diagnostic, Fix } from '../../graph/diagnostic'
import type { GraphNode, PortRef } from '../../graph/graph'
import { type Catalogue, newestBrick } from '../catalogue'
import { passedInputs } from '../passed-inputs'
import type { ResolvedNode } from '../resolve'
import { compareName, type NameMismatch } from './compare-name'
import { tracePairs } from './trace-pairs'

/** Warns of a feed whose name contradicts its value’s pair, and offers Convert. `drawn` has every id in use. Code: `feed_name_differs`. */
export function checkFeedNames(nodes: readonly ResolvedNode[], drawn: readonly GraphNode[], catalogue: Catalogue): Diagnostic[] {
  const byId = new Map(nodes.map((item) => [item.node.id, item]))
  const typeAt = ({ node, port }: PortRef) => byId.get(node)?.outputs[port]
  const pairAt = tracePairs((id) => byId.get(id), typeAt)
  const isShared = ({ node, port }: PortRef) =>
    nodes.filter(({ from }) => Object.values(from).some((wire) => wire.node === node && wire.port === port)).length > 1

  /**
   * Returns the brick that Convert goes in front of. That is as early as possible, so that Deviation compares what is written. But a Bound’s
   * limits and another reader of the value rely on its present unit.
   */
  function firstReader(item: ResolvedNode): ResolvedNode {
    const wire = item.from.value
    const source = wire && byId.get(wire.node)
    const canPrecede = wire && source?.from.value && source.brick.kind !== 'transform' && passedInputs(source, wire.port).length === 1
    return canPrecede && !isShared(wire) ? firstReader(source) : item
  }

  function convertFix(feed: ResolvedNode, { named, isInverse }: NameMismatch): Fix | undefined {
    const reader = firstReader(feed)
    const to = { node: reader.node.id, port: 'value' }
    const { quote, calculation } = pairAt(feed.from.value)
    if (calculation) return replaceCalculation(reader, named.quote)
    if (isInverse) return { kind: 'insert', title: 'Convert to the inverse', brick: 'convert', config: { to: 'inverse' }, on: { to } }
    if (!named.quote || named.quote === quote) return undefined
    return { kind: 'insert', title: `Convert to ${named.quote}`, brick: 'convert', config: { to: 'rate', unit: named.quote }, on: { to } }
  }

  /** Wires the two inputs of a calculation to Convert, which takes the direction from their pairs. */
  function replaceCalculation(reader: ResolvedNode, unit: string): Fix | undefined {
    const source = byId.get(reader.from.value?.node ?? '')
    if (!source) return undefined
    if (pairAt(source.from.value).calculation) return replaceCalculation(source, unit)
    const inputs = Object.values(source.from).filter((wire) => pairAt(wire).quote)
    const rate = inputs.find((wire) => typeAt(wire)?.startsWith('price') && Object.values(pairAt(wire)).includes(unit))
    const value = inputs.find((wire) => wire !== rate)
    const version = newestBrick(catalogue, 'convert')?.version
    if (inputs.length !== 2 || !rate || !value || !version) return undefined
    let id = 'convert'
    for (let n = 2; drawn.some((node) => node.id === id); n++) id = `convert-${n}`
    const { x, y } = source.node.position
    return {
      kind: 'add-bricks',
      title: `Use Convert instead of ${source.brick.title}`,
      nodes: [{ id, brick: 'convert', version, config: { to: 'rate', unit }, position: { x, y: y + 224 } }],
      wires: [
        { from: value, to: { node: id, port: 'value' } },
        { from: rate, to: { node: id, port: 'rate' } },
        { from: { node: id, port: 'value' }, to: { node: reader.node.id, port: 'value' } },
      ],
      select: id,
    }
  }

  return nodes.flatMap((item): Diagnostic[] => {
    const feed = item.config && item.brick.settle?.feed?.(item.config, item.inputTypes)
    const mismatch = feed && compareName(feed.description, pairAt(item.from.value))
    if (!mismatch) return []
    const fix = convertFix(item, mismatch)
    const message = `${mismatch.message} Change the value with Convert, or correct the source or the description.`
    return [{ severity: 'warning', code: 'feed_name_differs', node: item.node.id, path: 'description', message, ...(fix && { fix }) }]
  })
}
