import { type Catalogue, findBrick } from '../compile/catalogue'
import { portsOf } from '../compile/typed-inputs/read-input'
import { expandGraph } from '../graph/custom/expand'
import type { Graph } from '../graph/graph'
import { inputTextOf, rawInputValues } from '../graph/input-values'
import type { Bundle, BundleContent } from './bundle'

/** Whether a bundle has an input at which its compiler may have left out a value. Most have none, which saves reading their graphs. */
export const mayLackValues = ({ content, migration }: Bundle, catalogue: Catalogue): boolean =>
  content.plan.steps.some(({ brick: id, version, config, inputs }) => {
    const brick = findBrick(catalogue, id, version)
    const unwired = Object.entries(brick ? portsOf(brick, config) : {}).filter(([name]) => !Object.hasOwn(inputs, name))
    return unwired.some(([, { accepts, setting }]) => accepts[0] !== 'signal' && (setting === undefined || migration !== undefined))
  })

/**
 * Names the values that a stored graph gives an input, and that its signed bundle lacks. Compilers up to 0.6.0 left out a value that was not
 * text, such as 3000 without quotes, if the input was optional.
 */
export function describeIgnoredValues(graph: Graph, { plan }: BundleContent, catalogue: Catalogue): string[] {
  return expandGraph(graph).graph.nodes.flatMap((node) => {
    const step = plan.steps.find(({ id }) => id === node.id)
    const brick = step && findBrick(catalogue, step.brick, step.version)
    if (!step || !brick) return []
    const ports = portsOf(brick, step.config)
    return Object.entries(rawInputValues(node)).flatMap(([name, value]) => {
      const port = Object.hasOwn(ports, name) ? ports[name] : undefined
      if (typeof value === 'string' || !port || Object.hasOwn(step.inputs, name)) return []
      const text = inputTextOf(value)
      const isInSetting = port.setting !== undefined && step.config[port.setting] === text
      return isInSetting ? [] : `${brick.title} “${step.id}”: The signed version ignores the value ${text} at “${port.title}”.`
    })
  })
}
