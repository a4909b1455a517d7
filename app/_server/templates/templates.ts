import { type TemplateSummary, templateSummarySchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { compareTemplates } from '@/engine/server'
import { type Caller, callerOf } from '../access/caller'
import { hasAtLeastRole, type RequestWithHeaders } from '../access/roles'
import { database } from '../database'
import type { Call, Reply } from '../http/use-case'
import { skipInvalid } from '../skip-invalid'
import { parseStoredGraph, readStoredGraph } from '../stored-graph'
import { describeTemplate } from './describe-template'
import { readTemplateFile, readTemplateFiles } from './template-files'

const publisher = { memberId: true, member: { select: { name: true } } } as const

/** Lists the shipped templates in the gallery’s order. Added files and published templates follow by name. */
export async function listTemplates(_: unknown, request: RequestWithHeaders): Reply<'listTemplates'> {
  const [files, caller] = await Promise.all([readTemplateFiles(), callerOf(request)])
  const rows = await database().publishedTemplate.findMany({
    where: { slug: { notIn: files.map(({ slug }) => slug) } },
    select: { slug: true, summary: true, ...publisher },
    orderBy: { slug: 'asc' },
  })
  const published = rows.flatMap((row) => {
    const summary = skipInvalid(`The published template ${row.slug}`, () => templateSummarySchema.parse(JSON.parse(row.summary)))
    return summary ? [{ ...summary, ...publicationOf(row, caller) }] : []
  })
  return { templates: [...files, ...published].sort(compareTemplates) }
}

/** Returns a template with its graph. @throws {Fault} `template_unknown`. */
export async function getTemplate({ params: { slug } }: Call<'getTemplate'>, request: RequestWithHeaders): Reply<'getTemplate'> {
  const file = await readTemplateFile(slug)
  if (file) return file.template
  const { row, source } = await readPublished(slug)
  const template = skipInvalid(`The published template ${slug}`, () => describeTemplate(slug, source))
  if (!template) throw templateUnknown(slug)
  return { ...template, ...publicationOf(row, await callerOf(request)) }
}

/** Returns a template’s graph as its file has it, or as it was published. @throws {Fault} `template_unknown`. */
export const readTemplateSource = async (slug: string): Promise<Graph> =>
  ((await readTemplateFile(slug)) ?? (await readPublished(slug))).source

async function readPublished(slug: string) {
  const row = await database().publishedTemplate.findUnique({ where: { slug }, select: { text: true, ...publisher } })
  const source = row && skipInvalid(`The published template ${slug}`, () => readStoredGraph(parseStoredGraph(row.text)))
  if (!row || !source) throw templateUnknown(slug)
  return { row, source }
}

const publicationOf = (
  { memberId, member }: { memberId: string | null; member: { name: string } | null },
  caller: Caller,
): Pick<TemplateSummary, 'isPublished' | 'publishedBy' | 'canEdit'> => ({
  isPublished: true,
  ...(member ? { publishedBy: member.name } : {}),
  canEdit: canEditTemplate(caller, memberId),
})

/** Whether a caller may replace or remove a template that the member `publisherId` published. */
export const canEditTemplate = ({ role, member }: Caller, publisherId: string | null): boolean =>
  role === 'admin' || (hasAtLeastRole(role, 'editor') && member?.id === publisherId)

/** The fault of a slug that names no template. */
export const templateUnknown = (slug: string): Fault =>
  new Fault('template_unknown', `There is no template “${slug}”.`, { remedy: 'Choose one from the Templates page.' })
