import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { hrefOf, type ManualId, manualPages, pageFileOf } from '@/app/_features/docs/manual/pages'
import { type ManualPage, readPage } from '@/app/_features/docs/manual/read-page'
import { memoizeInProduction } from '../memoize-in-production'
import { readPictures } from './pictures'

const FOLDER = path.join(process.cwd(), 'docs')

/** Reads a page of the manual. The built app has a copy of `docs/`. */
export const readManual = memoizeInProduction(async (id: ManualId): Promise<ManualPage> => {
  const file = path.join(FOLDER, pageFileOf(id))
  const markdown = await readFile(file, 'utf8')
  const pictures = await readPictures(markdown, path.dirname(file))
  return readPage(markdown, { hrefOf, pictureOf: (name) => pictures.get(name) })
})

/** Every page, in order. */
export const readManualPages = () => Promise.all(manualPages.map(async ({ id }) => ({ id, ...(await readManual(id)) })))
