import { readFile } from 'node:fs/promises'
import path from 'node:path'
import type { McpServer } from '@modelcontextprotocol/server'
import * as z from 'zod'
import { describeNearest, Fault } from '../../../bricks/kit'
import { rankBrick, rankedBy } from '../../../bricks/kit/rank-bricks'
import { describeBrick } from '../../analysis/dry-run/describe-brick'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { findBrickByRef } from '../../workflow/compile/brick-ref'
import { newestBrick } from '../../workflow/compile/catalogue'
import { brickOfFile } from '../../workflow/graph/custom/brick-file'
import { isCustom } from '../../workflow/graph/custom/definitions'
import { type BrickDefinition, type Graph, parameterSchema } from '../../workflow/graph/graph'
import { applyParameters, withParameters } from '../../workflow/graph/parameters/apply-parameters'
import { parseGraph } from '../../workflow/graph/parse-graph'
import { ROWS } from '../../workflow/graph/rows'
import { readShippedTemplate } from '../deploying/template-parameters'
import { readTemplates, templateFolder } from '../draft-templates'
import { type Installation, requireInstallation } from './installation'
import { toolResult } from './tool-result'
import { unwrap } from './workflow-input'

const annotations = { readOnlyHint: true, openWorldHint: false }
const query = z.string().max(200).default('').describe('A few words. Without them, everything is listed.')

/** Registers the tools that find and describe bricks and templates. With an installation, they include its library and gallery. */
export function registerCatalogueTools(server: McpServer, installation: Installation | undefined): void {
  server.registerTool(
    'search_bricks',
    { description: 'Finds bricks, the steps of a workflow, best match first.', inputSchema: z.strictObject({ query }), annotations },
    (input) =>
      toolResult(async () => {
        const catalogue = await loadWholeCatalogue()
        const builtIn = [...catalogue.values()].filter((brick) => newestBrick(catalogue, brick.id) === brick)
        // The built-in bricks do not depend on the installation, so its outage is only a warning.
        const { custom, warning } = await customBricks(installation).then(
          (definitions) => ({ custom: definitions, warning: undefined }),
          (error: unknown) => ({ custom: [], warning: `Custom bricks are not listed. ${Fault.from(error).message}` }),
        )
        const all = [...builtIn, ...custom.map(({ id, name, help }) => ({ id, title: name, kind: 'custom', summary: help }))]
        const found = rankedBy(all, (brick) => rankBrick(brick, input.query))
        return { bricks: found.map(({ id, title, kind, summary }) => ({ id, title, kind, summary })), warning }
      }),
  )

  server.registerTool(
    'get_brick',
    {
      description: 'Describes a brick: the JSON Schema of its settings, its ports with their types, and its help page.',
      inputSchema: z.strictObject({ id: z.string().max(80).describe('A brick’s id, or ID@VERSION for an earlier version.') }),
      annotations,
    },
    ({ id }) =>
      toolResult(async () => (isCustom({ brick: id }) ? describeCustom(requireInstallation(installation), id) : describeBuiltIn(id))),
  )

  server.registerTool(
    'search_templates',
    { description: 'Finds complete workflows to start from, best match first.', inputSchema: z.strictObject({ query }), annotations },
    (input) =>
      toolResult(async () => {
        const all = installation ? (await installation.client.listTemplates()).templates : await readTemplates(shippedFolder())
        const found = rankedBy(all, ({ slug, name, summary, tags, keywords = [] }) =>
          rankBrick({ id: slug, title: name, kind: '', summary, keywords: [...tags, ...keywords] }, input.query),
        )
        return { templates: found.map(({ slug, name, summary }) => ({ slug, name, summary })) }
      }),
  )

  server.registerTool(
    'get_template',
    {
      description: 'Returns a template’s workflow, and the parameters that “values” can set.',
      inputSchema: z.strictObject({
        slug: z.string().regex(/^[a-z0-9-]{1,80}$/),
        values: z.record(z.string(), z.unknown()).default({}).describe('Values by parameter name.'),
      }),
      annotations,
    },
    ({ slug, values }) =>
      toolResult(async () => {
        const template = await (installation ? remoteTemplate(installation, slug) : shippedTemplate(slug))
        const applied = applyParameters(template, z.record(z.string(), z.json()).parse(values))
        const filled = unwrap(applied)
        const parameters = filled.meta.parameters?.map(({ settings: _, ...parameter }) => parameter) ?? []
        // An assistant edits settings directly, and would leave parameters out of date.
        return { parameters, workflow: withParameters(filled, []), warnings: applied.ok ? applied.warnings : undefined }
      }),
  )
}

function shippedFolder(): string {
  const folder = templateFolder()
  if (folder) return folder
  throw new Fault('template_unknown', 'The folder of the templates is missing.', { remedy: 'Install Phat Bricks again.' })
}

async function customBricks(installation: Installation | undefined): Promise<BrickDefinition[]> {
  const { bricks = [] } = (await installation?.client.listCustomBricks()) ?? {}
  return bricks.flatMap(({ file }) => brickOfFile(unwrap(parseGraph(file))) ?? [])
}

async function describeBuiltIn(ref: string): Promise<object> {
  const { brick } = findBrickByRef(await loadWholeCatalogue(), ref, 'brick_unknown')
  const help = await readFile(path.resolve(shippedFolder(), '../../bricks', brick.id, 'README.md'), 'utf8')
  return { ...describeBrick(brick), help }
}

async function describeCustom(installation: Installation, wanted: string): Promise<object> {
  const all = await customBricks(installation)
  const definition = all.find(({ id }) => id === wanted)
  const ids = all.map(({ id }) => id)
  if (!definition)
    throw new Fault('brick_unknown', `The library has no brick “${wanted}”.${describeNearest(wanted, ids)}`, {
      remedy: 'Find its id with search_bricks.',
    })
  const { id, version, name, help, parameters, inputs, outputs, repeat } = definition
  const typesOf = (ports: readonly { name: string; type: string }[]) => Object.fromEntries(ports.map((port) => [port.name, port.type]))
  return {
    id,
    version,
    title: name,
    help,
    settings: parameters.map(({ settings: _, ...parameter }) => parameter),
    ...(repeat && {
      table: `Set “${ROWS}” to a list of objects. Each needs “${repeat.key}”, and may override: ${repeat.overrides.join(', ')}.`,
    }),
    inputs: typesOf(inputs),
    outputs: typesOf(outputs),
  }
}

async function remoteTemplate({ client }: Installation, slug: string): Promise<Graph> {
  const { graph, packedGraph, parameters } = await client.getTemplate({ params: { slug } })
  return packedGraph
    ? unwrap(parseGraph(packedGraph))
    : withParameters(unwrap(parseGraph(graph)), parameterSchema.array().parse(parameters))
}

async function shippedTemplate(slug: string): Promise<Graph> {
  const graph = await readShippedTemplate(shippedFolder(), slug)
  if (!graph) throw new Fault('template_unknown', `There is no template “${slug}”.`, { remedy: 'Find its slug with search_templates.' })
  return graph.meta.parameters ? withParameters(graph, graph.meta.parameters) : graph
}
