import { cpSync, existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import path from 'node:path'

/** The files of the npm package that the chart’s commands use. */
const FILES = ['phat.mjs', 'package.json', 'scripts/node-version.mjs', 'prisma/migrations', 'dist']

/**
 * Copies a built product into `dir`, where it stands in for an image, and returns its executable.
 * @param migration the SQL of one more migration, which makes it a newer version
 */
export function createImage(phat: string, dir: string, migration?: string): string {
  const from = path.dirname(realpathSync(phat))
  if (!existsSync(path.join(from, 'dist/web'))) throw new Error(`${from} has no built web app. Run: npm run build`)
  for (const file of FILES) cpSync(path.join(from, file), path.join(dir, file), { recursive: true })
  if (migration) {
    const folder = path.join(dir, 'prisma/migrations/99990101000000_next_version')
    mkdirSync(folder)
    writeFileSync(path.join(folder, 'migration.sql'), migration)
  }
  return path.join(dir, 'phat.mjs')
}

/** Adds Temporal’s SDK to the image of the executable `phat`, in the same place as packaging/Dockerfile does. */
export async function addTemporalSdk(phat: string): Promise<void> {
  const from = path.resolve(import.meta.dirname, '../../packaging/temporal')
  if (!existsSync(path.join(from, 'node_modules')))
    throw new Error('This test needs Temporal’s SDK. Run: npm ci --prefix packaging/temporal')
  await cp(from, path.join(path.dirname(phat), 'packaging/temporal'), { recursive: true })
}
