import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import type { CustomBrick } from '@/app/_schemas'
import { skipInvalid } from '../skip-invalid'
import { parseStoredGraph } from '../stored-graph'
import { checkBrickFile } from './check-brick-file'

/** Reads the custom bricks of `public/custom-bricks/`. */
export async function readShippedBricks(): Promise<CustomBrick[]> {
  const folder = path.join(process.cwd(), 'public', 'custom-bricks')
  const names = (await readdir(folder).catch(() => [])).filter((name) => name.endsWith('.json'))
  const bricks = await Promise.all(
    names.map(async (name) => {
      const text = await readFile(path.join(folder, name), 'utf8').catch(() => '')
      return skipInvalid(`The custom brick file ${name}`, () => {
        const { definition, file } = checkBrickFile(parseStoredGraph(text))
        return { id: definition.id, version: definition.version, file, isShipped: true, updatedMs: 0 }
      })
    }),
  )
  return bricks.filter((brick) => brick !== undefined)
}
