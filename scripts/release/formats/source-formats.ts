import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { readMigrations } from '../../../engine/adapters/prisma/schema/migrate'
import { createdNames } from '../../../engine/adapters/prisma/schema/migration-objects'
import { FEATURES } from '../../../engine/protocol/deploy/features'

/** The name of a file format, or of the domain of a hash or signature. */
export const FORMAT_NAME = /\bphat\.[a-z][a-z\d.-]*\/\d+/g

const NOT_PRODUCT = /\.(test|fixture|gen)\.|^bench\b/
const COMMENT_LINE = /^\s*(\/\/|\/\*(?!.*\*\/.)|\*).*/gm

function readProductCode(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (file) => /\.(tsx?|mjs)$/.test(file) && !NOT_PRODUCT.test(file),
  )
  return files.map((file) => readFileSync(path.join(folder, file), 'utf8'))
}

async function findTables(root: string): Promise<string[]> {
  const tables = new Set<string>()
  for (const migration of await readMigrations(path.join(root, 'prisma/migrations'))) {
    for (const [, name = ''] of migration.sql.matchAll(/^drop table (?:if exists )?([\w".]+)/gim)) tables.delete(name.replaceAll('"', ''))
    for (const { kind, schema, name } of createdNames([migration])) if (kind === 'table') tables.add(schema ? `${schema}.${name}` : name)
  }
  return [...tables]
}

/** Returns the first bytes with which runs are packed. */
function findPackings(root: string): string[] {
  const file = 'engine/adapters/prisma/retention/compression.ts'
  const code = readFileSync(path.join(root, file), 'utf8')
  const bytes = [...code.matchAll(/Buffer\.of\((\w+)\)/g)].map(
    ([, name = '']) => new RegExp(`const ${name} = (\\d+)`).exec(code)?.[1] ?? name,
  )
  if (bytes.length === 0) throw new Error(`${file} no longer writes its first byte with Buffer.of. Adapt findPackings.`)
  return bytes
}

/** Lists the formats in the source tree at `root`, such as `phat.graph/3`, `feature:group-gas`, `packed-run:2` and `table:seal`. */
export async function findSourceFormats(root: string): Promise<string[]> {
  const files = ['app', 'bricks', 'engine'].flatMap((folder) => readProductCode(path.join(root, folder)))
  const names = new Set(files.flatMap((code) => (code.includes('phat.') && code.replace(COMMENT_LINE, '').match(FORMAT_NAME)) || []))
  // The tree may be an earlier release’s, which lacks some of today’s features.
  const features = FEATURES.filter((name) => files.some((code) => code.includes(`'${name}'`)))
  return [
    ...names,
    ...features.map((name) => `feature:${name}`),
    ...findPackings(root).map((byte) => `packed-run:${byte}`),
    ...(await findTables(root)).map((name) => `table:${name}`),
  ].sort()
}
