import { readFileSync } from 'node:fs'
import * as z from 'zod'
import { bricksNeeded, catalogueOf, graphSchema, type ParameterValues, parameterSchema } from '@/engine/core'
import { loadBricks } from '../_editor/catalogue/learn'
import { checkForm } from './check-form'
import { fillTemplate, graphOfTemplate } from './fill-template'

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
  const catalogue = catalogueOf(await loadBricks(new Set(bricksNeeded(filled.graph).map(({ brick }) => brick))))
  const { runnable, diagnostics } = checkForm(filled.graph, template, catalogue, isPublished)
  if (!runnable) throw new Error(JSON.stringify(diagnostics))
  return runnable
}
