import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { type Graph, parameterSchema, withReusables } from '../../workflow/graph/graph'
import { syncParameters } from '../../workflow/graph/parameters/sync-parameters'
import { readBinding, sameJson } from '../../workflow/graph/parameters/write-parameters'
import { parseGraphText } from '../../workflow/graph/parse-graph'
import { readTemplates, templateFolder } from '../draft-templates'

/** Reads a shipped template with its parameters, which are in a file of their own. They are not written into its settings. */
export async function readShippedTemplate(folder: string, slug: string): Promise<Graph | undefined> {
  const read = (name: string) => readFile(path.resolve(folder, '..', name, `${slug}.json`), 'utf8').catch(() => undefined)
  const [text = '', parameters] = await Promise.all([read('templates'), read('template-parameters')])
  const parsed = parseGraphText(text)
  if (!parsed.ok) return undefined
  if (parameters === undefined || parsed.graph.meta.parameters) return parsed.graph
  return withReusables(parsed.graph, { parameters: parameterSchema.array().parse(JSON.parse(parameters)) })
}

/**
 * Gives a shipped template, or a copy of one, its parameters. A copy is recognised by the workflow’s name, or else by the file’s. It keeps
 * the settings that were edited, as it would in the editor. Any other graph is returned as it is.
 */
export async function withTemplateParameters(graph: Graph, file: string): Promise<Graph> {
  const folder = templateFolder()
  if (graph.meta.parameters || !folder) return graph
  const slug = (await readTemplates(folder)).find(({ name }) => name === graph.name)?.slug ?? path.parse(file).name
  const template = await readShippedTemplate(folder, slug)
  const hasSameBricks = ({ nodes }: Graph) =>
    graph.nodes.every(({ id, brick }) => nodes.every((node) => node.id !== id || node.brick === brick))
  const parameters = template?.meta.parameters
  if (!template || !parameters || !hasSameBricks(template)) return graph
  const synced = syncParameters(template, withReusables(graph, { parameters }))
  // If settings that share a parameter were given different values, the parameter would overwrite one of them.
  const keepsSettings = parameters
    .flatMap(({ settings }) => settings)
    .every((binding) => {
      const [own, now] = [graph, synced].map(({ nodes, meta: { targets } }) => readBinding({ nodes, targets }, binding))
      return own === undefined || sameJson(own, now)
    })
  return keepsSettings ? synced : graph
}
