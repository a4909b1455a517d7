import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { templateParams } from '@/app/_schemas'
import { type Graph, MAX_PARAMETERS, parameterSchema, withReusables } from '@/engine/core'
import { compareTemplates } from '@/engine/server'
import { skipInvalid } from '../skip-invalid'
import { parseStoredGraph } from '../stored-graph'
import { describeTemplate, type Template } from './describe-template'

/** A template, and its graph as it is stored. */
interface StoredTemplate {
  template: Template
  source: Graph
}

const templateFolder = () => path.join(process.cwd(), 'public', 'templates')
const parameterFolder = () => path.join(process.cwd(), 'public', 'template-parameters')
const readIfPresent = (folder: string, slug: string) => readFile(path.join(folder, `${slug}.json`), 'utf8').catch(() => undefined)

/** A template is compiled and priced once, until one of its files changes. */
const cache = new Map<string, { text: string; parameterText: string; stored: StoredTemplate | undefined }>()

/** Reads a template of `public/templates/`. Returns undefined if there is no such file, or if it is invalid. */
export async function readTemplateFile(slug: string): Promise<StoredTemplate | undefined> {
  if (!templateParams.safeParse({ slug }).success) return undefined
  const [text, parameterText = '[]'] = await Promise.all([readIfPresent(templateFolder(), slug), readIfPresent(parameterFolder(), slug)])
  if (text === undefined) return undefined
  const cached = cache.get(slug)
  if (cached?.text === text && cached.parameterText === parameterText) return cached.stored
  const stored = skipInvalid(`The template file ${slug}.json`, () => {
    const source = parseStoredGraph(text)
    if (source.meta.parameters) return { source, template: describeTemplate(slug, source) }
    const parameters = parseParameters(slug, parameterText)
    // The form of a template with custom bricks fills its packed graph, which must therefore hold the parameters.
    if (source.meta.definitions) return { source, template: describeTemplate(slug, withReusables(source, { parameters })) }
    return { source, template: { ...describeTemplate(slug, source), parameters } }
  })
  cache.set(slug, { text, parameterText, stored })
  return stored
}

const parseParameters = (slug: string, text: string) =>
  skipInvalid(`The parameter file ${slug}.json`, () => parameterSchema.array().max(MAX_PARAMETERS).parse(JSON.parse(text))) ?? []

/** Reads the valid templates of `public/templates/`, in the gallery’s order. */
export async function readTemplateFiles(): Promise<Template[]> {
  const names = (await readdir(templateFolder()).catch(() => [])).filter((name) => name.endsWith('.json'))
  const files = await Promise.all(names.map((name) => readTemplateFile(name.slice(0, -'.json'.length))))
  return files.flatMap((file) => file?.template ?? []).sort(compareTemplates)
}
