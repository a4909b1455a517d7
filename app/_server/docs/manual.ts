import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { hrefOf, type ManualId, manualPages } from '@/app/_docs/manual/pages'
import { type ManualPage, readPage } from '@/app/_docs/manual/read-page'
import type { Picture } from '@/app/_ui/markdown-view'

const FOLDER = path.join(process.cwd(), 'docs')

/** A page of the manual. Read while the app is built: a built one runs without the files. */
export async function readManual(id: ManualId): Promise<ManualPage> {
  const markdown = await readFile(path.join(FOLDER, `${id}.md`), 'utf8')
  const names = [...markdown.matchAll(/\]\(([a-z-]+\.svg)\)/g)].flatMap(([, name]) => name ?? [])
  const pictures = new Map(await Promise.all(names.map(async (name) => [name, await readPicture(name)] as const)))
  return readPage(markdown, { hrefOf, pictureOf: (name) => pictures.get(name) })
}

/** Every page, in order. */
export const readManualPages = () => Promise.all(manualPages.map(async ({ id }) => ({ id, ...(await readManual(id)) })))

/** A drawing is small enough to come with its page. */
async function readPicture(name: string): Promise<Picture> {
  const svg = await readFile(path.join(FOLDER, name), 'utf8')
  const [, width, height] = /<svg[^>]* width="(\d+)" height="(\d+)"/.exec(svg) ?? []
  return { src: `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`, width: Number(width), height: Number(height) }
}
