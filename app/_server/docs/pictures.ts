import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { withBasePath } from '@/app/_ui/base-path'
import type { Picture } from '@/app/_ui/display/markdown-view'

const PICTURE_LINK = /\]\(((?:\.\.\/)?[a-z-]+\.svg|(?:\.\.\/){1,2}public\/docs\/[\w.-]+\.png)\)/g

/** Byte offsets in a PNG file’s header (the IHDR chunk). */
const PNG_WIDTH_OFFSET = 16
const PNG_HEIGHT_OFFSET = 20

/**
 * Reads the images of a Markdown page in `folder`, keyed by their links. An SVG diagram in `docs/` is small, so it is inlined. A PNG
 * screenshot in `public/docs/` is served as a file. Both get their size, so that the page does not shift while they load.
 */
export async function readPictures(markdown: string, folder: string): Promise<Map<string, Picture>> {
  const links = [...markdown.matchAll(PICTURE_LINK)].flatMap(([, link]) => link ?? [])
  // Screenshots are taken from the built app, so a missing one must not fail the page. The manual’s link test reports it.
  const existing = links.filter((link) => existsSync(path.join(folder, link)))
  const entries = existing.map(async (link) => {
    const bytes = await readFile(path.join(folder, link))
    return [link, link.endsWith('.svg') ? inlineSvg(bytes) : servedPng(path.basename(link), bytes)] as const
  })
  return new Map(await Promise.all(entries))
}

function inlineSvg(bytes: Buffer): Picture {
  const [, width, height] = /<svg[^>]* width="(\d+)" height="(\d+)"/.exec(bytes.toString()) ?? []
  return { src: `data:image/svg+xml;base64,${bytes.toString('base64')}`, width: Number(width), height: Number(height) }
}

const servedPng = (name: string, bytes: Buffer): Picture => ({
  src: withBasePath(`/docs/${name}`),
  width: bytes.readUInt32BE(PNG_WIDTH_OFFSET),
  height: bytes.readUInt32BE(PNG_HEIGHT_OFFSET),
})
