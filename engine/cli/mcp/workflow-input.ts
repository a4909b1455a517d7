import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { loadCatalogue } from '../../host/start/load-catalogue'
import { layOutInColumns } from '../../workflow/bundle/graph-of-bundle'
import { newestBrick } from '../../workflow/compile/catalogue'
import { adoptDefinitions } from '../../workflow/graph/custom/adopt'
import { isCustom } from '../../workflow/graph/custom/definitions'
import { describeFileIssue } from '../../workflow/graph/describe-file-issue'
import { GRAPH_FORMAT, type Graph } from '../../workflow/graph/graph'
import { parseGraph, parseGraphText } from '../../workflow/graph/parse-graph'
import type { Installation } from './installation'

const CORRECT_IT = 'Correct it, and call the tool again.'

const portRefSchema = z.object({ node: z.string(), port: z.string() })
const anyObject = z.record(z.string(), z.unknown())

/** A graph file in which everything that has an obvious default may be left out. Unknown keys reach the graph parser, which names them. */
const workflowSchema = z
  .looseObject({
    name: z.string(),
    nodes: z.array(
      z.looseObject({
        id: z.string().describe('A unique name of letters, digits, “-” or “_”.'),
        brick: z.string().describe('An id from search_bricks.'),
        version: z.int().optional().describe('Defaults to the newest.'),
        config: anyObject.optional().describe('Settings, as get_brick describes them. “$inputs” maps unwired inputs to constant texts.'),
        position: z.object({ x: z.number(), y: z.number() }).optional(),
      }),
    ),
    wires: z.array(z.object({ from: portRefSchema, to: portRefSchema })).describe('Each goes from an output to an input.'),
    meta: anyObject.optional().describe('Optional: summary, tags, and targets as {NODE: [{chain, contract}]}. Keep what you received.'),
  })
  .describe('A workflow, as get_template and get_workflow return it.')

const { $schema: _, ...workflowJsonSchema } = z.toJSONSchema(workflowSchema, { io: 'input' })

/** Shows an assistant the workflow’s schema, but accepts any object, because the MCP library would report a mistake in zod’s words. */
export const workflowInput = z.looseObject({}, 'Pass a workflow: an object with “name”, “nodes” and “wires”.').meta(workflowJsonSchema)

function readInput(value: unknown): z.output<typeof workflowSchema> {
  const { data, error } = workflowSchema.safeParse(value)
  if (data) return data
  const messages = error.issues.slice(0, 20).map((issue) => describeFileIssue(issue, workflowSchema, value, 'the workflow'))
  throw new Fault('bad_graph', messages.join(' '), { remedy: CORRECT_IT })
}

/** Fills in versions, positions and the definitions of library bricks. @throws {Fault} with the graph parser’s code. */
export async function completeWorkflow(value: unknown, installation: Installation | undefined): Promise<Graph> {
  const input = readInput(value)
  const catalogue = await loadCatalogue(input.nodes.map(({ brick }) => brick))
  const given = readGraph({
    format: GRAPH_FORMAT,
    ...input,
    nodes: input.nodes.map((node) => ({
      version: newestBrick(catalogue, node.brick)?.version ?? 1,
      config: {},
      position: { x: 0, y: 0 },
      ...node,
    })),
    meta: input.meta ?? {},
  })
  const embedded = (brick: string) => given.meta.definitions?.toSorted((a, b) => b.version - a.version).find(({ id }) => id === brick)
  const library =
    installation && given.nodes.some((node) => isCustom(node) && !embedded(node.brick))
      ? (await installation.client.listCustomBricks()).bricks
      : []
  let graph = given
  const positions = layOutInColumns(given)
  const nodes = given.nodes.map((node, at) => {
    const inputNode = input.nodes[at]
    const entry = embedded(node.brick) ? undefined : library.find(({ id }) => id === node.brick)
    const adopted = entry && adoptDefinitions(graph, unwrap(parseGraph(entry.file)))
    graph = adopted?.graph ?? graph
    return {
      ...node,
      brick: adopted?.nodes[0]?.brick ?? node.brick,
      version: inputNode?.version ?? (entry ?? embedded(node.brick) ?? node).version,
      position: inputNode?.position ?? positions.get(node.id) ?? node.position,
    }
  })
  return { ...graph, nodes }
}

/** Parsing the text also applies the size limit of a file. */
const readGraph = (value: unknown): Graph => unwrap(parseGraphText(JSON.stringify(value)))

/** Returns a parsed graph. @throws {Fault} with the code of the first diagnostic, and the messages of all. */
export function unwrap(parsed: ReturnType<typeof parseGraph>): Graph {
  if (parsed.ok) return parsed.graph
  const { diagnostics } = parsed
  throw new Fault(diagnostics[0]?.code ?? 'bad_graph', diagnostics.map(({ message }) => message).join(' '), {
    remedy: CORRECT_IT,
  })
}
