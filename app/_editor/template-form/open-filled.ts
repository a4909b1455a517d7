import { toast } from '@/app/_ui/overlays/toast'
import { truncate } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { fillTemplate, graphOfTemplate, type TemplateSource } from './fill-template'
import { readQuery } from './form-link'
import { formatParameterValue } from './link-notices'
import { formTexts } from './texts'

/** The graph that the editor opens for a form’s query string. Toasts list the changed values, and those that cannot be used. */
export function graphFromFormQuery(source: TemplateSource, query: string): Graph {
  const template = graphOfTemplate(source)
  const { values, name, rejected } = readQuery(template.meta.parameters ?? [], query)
  const filled = fillTemplate(template, values)
  const problems = filled.ok ? rejected : [...rejected, ...filled.diagnostics.map(({ message }) => message)]
  if (problems.length > 0) toast.warn(formTexts.link.rejected, { text: problems.join(' '), durationMs: 30_000 })
  // Anyone can send a link to this page, so its values must not pass for the template’s own.
  const changed = (template.meta.parameters ?? []).filter((parameter) => filled.ok && Object.hasOwn(values, parameter.name))
  const list = changed.map((parameter) => `${parameter.label}: ${truncate(formatParameterValue(parameter, values[parameter.name]), 200)}`)
  if (list.length > 0) toast.warn(formTexts.link.differs, { text: list.join(' · '), durationMs: 15_000 })
  const graph = filled.ok ? filled.graph : template
  return { ...graph, name: name ?? graph.name }
}
