// Plain data that pages derive from the bricks and the compiler, so that Next.js need not compile either for the server.
import { LARGE } from '@/app/_editor/canvas/draw'
import { stillPictureOf } from '@/app/_editor/canvas/overview/still-picture'
import { sketchOf } from '@/app/_editor/catalogue/sketch'
import { checkForm } from '@/app/_form/check-form'
import { graphOfTemplate } from '@/app/_form/fill-template'
import type { InitialCheck } from '@/app/_form/use-form-check'
import { bricks } from '@/bricks'
import type { Graph } from '@/engine/core'
import type { Asking } from './access/roles'
import { catalogue } from './catalogue'
import { templateToShow } from './templates/template-to-show'

export { brickRoles } from '@/app/_workflows/brick-roles'

/** What the editor shows of every brick before its definition has loaded. */
export const listSketches = () => bricks.map(sketchOf)

/** The picture of a graph that is large enough to open slowly. A smaller graph has none. */
export const largeGraphPicture = (graph: Graph) => (graph.nodes.length > LARGE ? stillPictureOf(graph, catalogue) : undefined)

/** Checks a template’s defaults, so that its form and first dry run do not wait for the compiler to load. */
export async function checkTemplate(slug: string, request: Asking): Promise<InitialCheck | undefined> {
  const source = await templateToShow(slug, request)
  if (!source) return undefined
  const template = graphOfTemplate(source)
  return { template, check: checkForm(template, template, catalogue, source.isPublished) }
}
