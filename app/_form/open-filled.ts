import type { Graph } from '@/engine/core'
import { toast } from '../_ui/toast'
import { fillTemplate, graphOfTemplate, type TemplateSource } from './fill-template'
import { readQuery } from './form-link'
import { formTexts } from './texts'

/** The graph that the editor opens for a form’s query string. Values that cannot be used are reported in a toast. */
export function openFilled(source: TemplateSource, query: string): Graph {
  const template = graphOfTemplate(source)
  const { values, name, rejected } = readQuery(template.meta.parameters ?? [], query)
  const filled = fillTemplate(template, values)
  const problems = filled.ok ? rejected : [...rejected, ...filled.diagnostics.map(({ message }) => message)]
  if (problems.length > 0) toast.warn(formTexts.link.rejected, { text: problems.join(' '), durationMs: 30_000 })
  const graph = filled.ok ? filled.graph : template
  return { ...graph, name: name ?? graph.name }
}
