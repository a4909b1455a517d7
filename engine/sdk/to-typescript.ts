import { brickFile } from '../workflow/graph/custom/brick-file'
import { findDefinition } from '../workflow/graph/custom/definitions'
import { expandGraph } from '../workflow/graph/custom/expand'
import { type BrickDefinition, type GraphNode, withoutPins } from '../workflow/graph/graph'
import { INPUT_VALUES, rawInputValues } from '../workflow/graph/input-values'
import { sameJson, writeParameters } from '../workflow/graph/parameters/write-parameters'
import { brickName } from './brick-name'
import type { Graph, WorkflowSource } from './graph'
import { Code, printCall, printMember, printValue } from './print-value'
import { readWorkflow } from './read-workflow'

const RESERVED = `anyBrick arguments async await break bricks case catch class const continue customBrick debugger default delete do else enum
  eval export exports extends false finally flow for function globalThis if implements import in instanceof interface let new null package
  private protected public require return static super switch this throw true try typeof undefined var void while with workflow yield`

/**
 * Returns a TypeScript module whose default export compiles to the same bundle as `workflow`. It keeps names, targets, parameters and custom bricks,
 * and leaves out positions, notes, groups and pins. A graph that the builder cannot express, such as one with a cycle, is printed as an
 * object.
 * @throws {TypeError} if `workflow` is not a graph.
 *
 * @example
 * await writeFile('feed.ts', toTypeScript(JSON.parse(await readFile('feed.json', 'utf8'))))
 */
export function toTypeScript(workflow: WorkflowSource): string {
  const parsed = readWorkflow(workflow)
  if (!parsed.ok) throw new TypeError(`toTypeScript takes a workflow, or the parsed JSON of its file. ${parsed.diagnostics[0]?.message}`)
  const { graph } = parsed
  const nodes = topologicalSort(graph)
  if (!nodes || !parametersMatch(graph))
    return `import type { Graph } from 'phat-bricks'\n\nexport default ${printValue(withoutPins(graph))} satisfies Graph\n`

  const { summary, tags, targets, parameters = [], definitions } = graph.meta
  const imports = new Set(['workflow'])
  const declare = createNamer()
  const sources = new Set(graph.wires.map(({ from }) => from.node))
  const variables = new Map(nodes.flatMap(({ id }) => (sources.has(id) ? [[id, declare(id)]] : [])))
  const customBricks = new Map<BrickDefinition, string>()

  function factoryOf(node: GraphNode): string {
    const definition = findDefinition(definitions, node)
    if (definition) {
      imports.add('customBrick')
      const name = customBricks.get(definition) ?? declare(`${definition.name.toLowerCase()}-brick`)
      customBricks.set(definition, name)
      return name
    }
    // A disabled brick may lack settings and wires, and its outputs have the types of its inputs.
    const isTyped = !node.disabled && /^[a-z]+(-[a-z]+)*$/.test(node.brick)
    imports.add(isTyped ? 'bricks' : 'anyBrick')
    return isTyped ? `bricks.${brickName(node.brick)}.v${node.version}` : printCall('anyBrick', [node.brick, node.version])
  }

  const steps = nodes.map((node) => {
    const { [INPUT_VALUES]: _, ...settings } = node.config
    const wired = graph.wires
      .filter(({ to }) => to.node === node.id)
      .map(({ from, to }) => [to.port, new Code(`${variables.get(from.node)}${printMember(from.port)}`)])
    const inputs = { ...rawInputValues(node), ...Object.fromEntries(wired) }
    const args = Object.keys(inputs).length > 0 ? [settings, inputs] : Object.keys(settings).length > 0 ? [settings] : []
    const start = `${variables.has(node.id) ? `const ${variables.get(node.id)} = ` : ''}flow.add(${printValue(node.id)}, `
    const options = { ...(node.name !== undefined && { name: node.name }), ...(node.disabled && { disabled: true }) }
    const end = Object.keys(options).length > 0 ? `, ${printValue(options)})` : ')'
    return `${start}${printCall(factoryOf(node), args, start.length)}${end}`
  })

  const metadata = { ...(summary && { summary }), ...(tags.length > 0 && { tags }) }
  const ids = new Set(expandGraph(graph).graph.nodes.map(({ id }) => id))
  const sections = [
    [`import { ${[...imports].sort().join(', ')} } from 'phat-bricks'`],
    ...[...customBricks].map(([definition, name]) => [`const ${name} = ${printCall('customBrick', [brickFile(definition, definitions)])}`]),
    [`const flow = ${printCall('workflow', Object.keys(metadata).length > 0 ? [graph.name, metadata] : [graph.name], 24)}`],
    steps,
    Object.entries(targets).flatMap(([id, list]) => (ids.has(id) ? [printCall('flow.setTargets', [id, list])] : [])),
    parameters.map(({ name, ...parameter }) => printCall('flow.addParameter', [name, parameter], name.length)),
    ['export default flow'],
  ]
  return `${sections.flatMap((lines) => (lines.length > 0 ? [lines.join('\n')] : [])).join('\n\n')}\n`
}

/** Sorts the nodes topologically. Returns undefined for a cycle, a wire to a missing node, or two wires into one input. */
function topologicalSort({ nodes, wires }: Graph): GraphNode[] | undefined {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const inputs = new Set(wires.map(({ to }) => `${to.node}.${to.port}`))
  if (inputs.size < wires.length || wires.some(({ from, to }) => !byId.has(from.node) || !byId.has(to.node))) return undefined
  const started = new Set<GraphNode>()
  const ordered = new Set<GraphNode>()
  const visit = (node: GraphNode | undefined): boolean => {
    if (!node || started.has(node)) return node !== undefined && ordered.has(node)
    started.add(node)
    if (!wires.every(({ from, to }) => to.node !== node.id || visit(byId.get(from.node)))) return false
    ordered.add(node)
    return true
  }
  return nodes.every(visit) ? [...ordered] : undefined
}

/** The builder writes each parameter’s default into its settings, which must therefore hold it already. */
function parametersMatch({ nodes, meta: { targets, parameters = [] } }: Graph): boolean {
  const isBound = parameters.every(({ settings }) => settings.every(({ node }) => nodes.some(({ id }) => id === node)))
  return isBound && sameJson(writeParameters({ nodes, targets }, parameters), { nodes, targets })
}

/** Returns a function that turns any text into an unused variable name. */
function createNamer(): (text: string) => string {
  const taken = new Set(RESERVED.split(/\s+/))
  return (text) => {
    const word = brickName(text.replace(/[^A-Za-z0-9]+/g, '-').replace(/^-/, ''))
    const base = /^[A-Za-z]/.test(word) ? word : `node${word}`
    let name = base
    for (let n = 2; taken.has(name); n++) name = `${base}${n}`
    taken.add(name)
    return name
  }
}
