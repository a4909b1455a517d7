import { expandGraph, type Graph, MAX_GRAPH_BYTES, pruneDefinitions, slugOf, withoutPins } from '@/engine/core'
import { type Caller, callerOf } from '../access/caller'
import type { RequestWithHeaders } from '../access/roles'
import { bundleToDeploy } from '../bundles/compile'
import { database, type Transaction } from '../database'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { newId } from '../new-id'
import { describeTemplate } from './describe-template'
import { readTemplateFile } from './template-files'
import { canEditTemplate, templateUnknown } from './templates'

export const MAX_TEMPLATES = 200
/** Parameters have their own size limit, because the list of templates includes those of every template. */
export const MAX_PARAMETER_BYTES = 40_000

/**
 * Publishes a graph to the gallery, or replaces a published template.
 * @throws {Fault} `does_not_compile`, `too_large`, `library_full`, and those of {@link requireEditable}.
 */
export async function publishTemplate({ body }: Call<'publishTemplate'>, request: RequestWithHeaders): Reply<'publishTemplate'> {
  const caller = await callerOf(request)
  const source = pruneDefinitions(withoutPins({ ...body.graph, name: body.graph.name.trim() || 'Untitled' }))
  // The random suffix keeps a new slug apart from those of later releases, and from links to a removed template.
  const slug = body.slug ?? `${slugOf(source.name)}-${newId().slice(-6)}`
  const data = { ...columnsOf(slug, source), updatedMs: Date.now() }
  await database().$transaction(async (tx) => {
    await lockTemplates(tx)
    if (body.slug !== undefined) {
      await requireEditable(tx, slug, caller)
      return tx.publishedTemplate.update({ where: { slug }, data, select: { slug: true } })
    }
    if ((await tx.publishedTemplate.count()) >= MAX_TEMPLATES)
      throw new Refusal(
        'library_full',
        `An installation holds at most ${MAX_TEMPLATES} templates that users added.`,
        'Remove or replace a template that is no longer needed.',
      )
    return tx.publishedTemplate.create({ data: { slug, ...data, memberId: caller.member?.id ?? null }, select: { slug: true } })
  })
  return { slug }
}

/** Removes a published template. @throws {Fault} those of {@link requireEditable}. */
export async function unpublishTemplate(
  { params: { slug } }: Call<'unpublishTemplate'>,
  request: RequestWithHeaders,
): Reply<'unpublishTemplate'> {
  const caller = await callerOf(request)
  await database().$transaction(async (tx) => {
    await lockTemplates(tx)
    await requireEditable(tx, slug, caller)
    await tx.publishedTemplate.deleteMany({ where: { slug } })
  })
  return { slug }
}

const lockTemplates = (tx: Transaction) => tx.$executeRaw`select pg_advisory_xact_lock(hashtext('published_template'))`

function columnsOf(slug: string, source: Graph): { text: string; summary: string } {
  requireSize('The template', source, MAX_GRAPH_BYTES)
  bundleToDeploy(source)
  checkForm(source)
  const { graph: _graph, packedGraph: _packedGraph, ...summary } = describeTemplate(slug, source)
  requireSize('The list of parameters', summary.parameters, MAX_PARAMETER_BYTES)
  return { text: JSON.stringify(source), summary: JSON.stringify(summary) }
}

function requireSize(what: string, value: unknown, maxBytes: number): void {
  const bytes = Buffer.byteLength(JSON.stringify(value))
  if (bytes <= maxBytes) return
  throw new Refusal(
    'too_large',
    `${what} has ${Math.ceil(bytes / 1000)} kB, and the limit is ${maxBytes / 1000} kB.`,
    'Shorten the longest settings and default values.',
  )
}

/** @throws {Fault} `template_shipped`, `template_unknown`, `role_missing`. */
async function requireEditable(tx: Transaction, slug: string, caller: Caller): Promise<void> {
  if (await readTemplateFile(slug))
    throw new Refusal(
      'template_shipped',
      `The template “${slug}” comes with this installation, and cannot be replaced or removed.`,
      'Add your workflow as a new template.',
    )
  const row = await tx.publishedTemplate.findUnique({ where: { slug }, select: { memberId: true } })
  if (!row) throw templateUnknown(slug)
  if (!canEditTemplate(caller, row.memberId))
    throw new Refusal(
      'role_missing',
      'Only the member who added a template, or an admin, can replace or remove it.',
      'Ask one of them, or add your workflow as a new template.',
    )
}

/**
 * Refuses a graph whose settings differ from its parameters. The compiler only warns of that, but a template’s form would deploy other
 * settings than those that were checked. @throws {Refusal} `does_not_compile`.
 */
function checkForm(graph: Graph): void {
  const diagnostics = expandGraph(graph).diagnostics.filter(({ code }) => code === 'parameter_mismatch')
  const [first] = diagnostics
  if (!first) return
  throw new Refusal(
    'does_not_compile',
    `The workflow and its parameters disagree${first.node === undefined ? '' : ` at ${first.node}`}. ${first.message}`,
    'Fix the warning that the editor lists under Problems.',
    { diagnostics },
  )
}
