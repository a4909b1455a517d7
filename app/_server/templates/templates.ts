import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import type { RouteCall, routes, TemplateSummary } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { familyOf } from '@/bricks/kit/chain-id'
import { compile, dependsOnOneSource, type Graph, makeBundle, parseGraphText } from '@/engine/core'
import { compareTemplates, shelf, templateKeywords } from '@/engine/server'
import { catalogue } from '../catalogue'
import { templateCost } from './template-cost'
import { templateNeeds } from './template-needs'

const folder = (): string => path.join(process.cwd(), 'public', 'templates')

/** A template with its graph. */
export interface Template extends TemplateSummary {
  graph: Graph
}

/** A file is compiled and priced once, until it changes. */
const known = new Map<string, { text: string; template: Template }>()

/** Reads a template by its slug. @throws {Fault} `template_unknown`. */
export async function readTemplate(slug: string): Promise<Template> {
  const unknown = (cause?: unknown) =>
    new Fault('template_unknown', `There is no template “${slug}”.`, { remedy: 'Choose one from the Templates page.', cause })
  if (!/^[a-z0-9-]{1,80}$/.test(slug)) throw unknown()
  let text: string
  try {
    text = await readFile(path.join(folder(), `${slug}.json`), 'utf8')
  } catch (cause) {
    throw unknown(cause)
  }
  const before = known.get(slug)
  if (before?.text === text) return before.template
  const parsed = parseGraphText(text)
  if (!parsed.ok) throw unknown(new Error(parsed.diagnostics.map(({ message }) => message).join(' ')))
  const template = templateOf(slug, parsed.graph)
  known.set(slug, { text, template })
  return template
}

function templateOf(slug: string, graph: Graph): Template {
  const brickIds = graph.nodes.map(({ brick }) => brick)
  const { summary, tags } = graph.meta
  const { topics = [] } = shelf.find((one) => one.slug === slug) ?? {}
  const { compiled } = compile(graph, catalogue, { deploying: true })
  const content = compiled && makeBundle(compiled).content
  // Costs are estimated as gas on a rollup, which says nothing about the fees of a Substrate chain.
  const isGas = Object.values(graph.meta.targets).every((targets) => targets.every(({ chain }) => familyOf(chain) === 'evm'))
  return {
    ...{ slug, name: graph.name, summary, tags, bricks: brickIds.length, brickIds: [...new Set(brickIds)], graph },
    topics,
    parameters: [],
    isPublished: false,
    oneSource: compiled ? dependsOnOneSource(compiled, catalogue) : false,
    keywords: templateKeywords(slug, brickIds),
    ...(content ? templateNeeds(content, graph.meta.targets) : { data: null, needs: ['its problems fixed'] }),
    cost: content && isGas && !content.settlements.some(({ call }) => call) ? templateCost(content) : null,
  }
}

/** Gives a template. */
export const getTemplate = ({ params: { slug } }: RouteCall<typeof routes.getTemplate>): Promise<Template> => readTemplate(slug)

/** Lists the templates of this installation in the gallery’s order; those that an admin added follow by name. */
export async function listTemplates(): Promise<{ templates: TemplateSummary[] }> {
  const files = (await readdir(folder()).catch(() => [])).filter((file) => file.endsWith('.json'))
  const templates = await Promise.all(files.map((file) => readTemplate(file.slice(0, -'.json'.length))))
  return { templates: templates.sort(compareTemplates) }
}
