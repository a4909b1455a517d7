import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import type { SearchableTemplate } from '../importers/sentence'
import { compareTemplates, templateKeywords } from '../importers/template-listings'
import { expandGraph } from '../workflow/graph/custom/expand'
import { parseGraphText } from '../workflow/graph/parse-graph'

/** The folder of the templates: in a clone, in an installed package, or next to this source file. */
export const templateFolder = (): string | undefined =>
  ['../public', 'web/public', '../../public'].map((root) => path.resolve(import.meta.dirname, root, 'templates')).find(existsSync)

/** Reads the templates in a folder, with the gallery’s order and search terms. Invalid files are skipped. */
export async function readTemplates(folder: string): Promise<SearchableTemplate[]> {
  const files = (await readdir(folder)).filter((file) => file.endsWith('.json'))
  const templates = await Promise.all(
    files.map(async (file) => {
      const parsed = parseGraphText(await readFile(path.join(folder, file), 'utf8'))
      if (!parsed.ok) return []
      const { name, meta } = parsed.graph
      const slug = path.basename(file, '.json')
      const brickIds = expandGraph(parsed.graph).graph.nodes.map(({ brick }) => brick)
      return [{ slug, name, summary: meta.summary, tags: meta.tags, keywords: templateKeywords(slug, brickIds) }]
    }),
  )
  return templates.flat().sort(compareTemplates)
}
