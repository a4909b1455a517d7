import { readFileSync } from 'node:fs'
import * as z from 'zod'
import { graphSchema, type ParameterValues, parameterSchema } from '@/engine/core'
import { fillTemplate, graphOfTemplate } from './fill-template'
import { checkForm, loadCatalogue } from './load-checker'

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'))

/** A shipped template with its parameters. */
export const shippedTemplate = (slug: string) =>
  graphOfTemplate({
    graph: graphSchema.parse(readJson(`public/templates/${slug}.json`)),
    parameters: z.array(parameterSchema).parse(readJson(`public/template-parameters/${slug}.json`)),
  })

/** Fills in a shipped template, and compiles it with only the bricks that its form loads. */
export async function runnableOf(slug: string, values: ParameterValues = {}, isPublished = false) {
  const template = shippedTemplate(slug)
  const filled = fillTemplate(template, values)
  if (!filled.ok) throw new Error(JSON.stringify(filled.diagnostics))
  const catalogue = await loadCatalogue(template)
  const { runnable, titles, diagnostics } = checkForm(filled.graph, template, catalogue, isPublished)
  if (!runnable) throw new Error(JSON.stringify(diagnostics))
  return { ...runnable, graph: filled.graph, titles, catalogue, diagnostics }
}
