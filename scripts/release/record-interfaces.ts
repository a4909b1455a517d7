import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Graph } from '../../engine/sdk'
import { describeContracts, RECEIVER } from './contracts-package'
import { type InstalledRelease, readJson } from './installed-release'
import { feed } from './workflows'

/** Recorded files by name. A string is written as it is, and anything else as JSON. */
export type Files = Record<string, unknown>

/** Records what a release offers without running an installation. */
export async function recordInterfaces(release: InstalledRelease): Promise<Files> {
  const graphs = readGraphs(release)
  const project = await recordNewProject(release)
  const bundles: Record<string, string> = {}
  for (const [name, graph] of Object.entries(graphs)) {
    writeFileSync(path.join(release.workFolder, 'graph.json'), JSON.stringify(graph))
    bundles[name] = await compileFile(release, 'graph.json')
  }
  return {
    'graphs.json': graphs,
    'bundles.json': { ...bundles, 'phat init': await compileFile(release, 'project/feed.ts') },
    'migrations.json': hashMigrations(path.join(release.packageFolder, 'prisma/migrations')),
    'init-project.json': project,
    'contracts-package.json': { contracts: describeContracts(release.sourceFolder), receiver: RECEIVER },
  }
}

function readGraphs({ sourceFolder }: InstalledRelease): Record<string, Graph> {
  const list = (folder: string) => readdirSync(path.join(sourceFolder, folder)).sort()
  const files = [
    ...list('bricks').map((id) => `bricks/${id}/example.json`),
    ...list('public/templates').map((name) => `public/templates/${name}`),
  ]
  const shipped = files.filter((name) => name.endsWith('.json') && existsSync(path.join(sourceFolder, name)))
  return {
    ...Object.fromEntries(shipped.map((file) => [file, readJson<Graph>(sourceFolder, file)])),
    'feed with a custom brick and a parameter': feed,
  }
}

/** Returns the text of the bundle that the release compiles a workflow file to. */
async function compileFile({ phat, workFolder }: InstalledRelease, file: string): Promise<string> {
  await phat(['compile', file, '--out', 'bundle.json'])
  return readFileSync(path.join(workFolder, 'bundle.json'), 'utf8')
}

function hashMigrations(folder: string): Files {
  const names = readdirSync(folder).filter((name) => existsSync(path.join(folder, name, 'migration.sql')))
  const hashOf = (name: string) =>
    createHash('sha256')
      .update(readFileSync(path.join(folder, name, 'migration.sql')))
      .digest('hex')
  return Object.fromEntries(names.sort().map((name) => [name, hashOf(name)]))
}

async function recordNewProject({ phat, workFolder }: InstalledRelease): Promise<Files> {
  await phat(['init', 'project'])
  const folder = path.join(workFolder, 'project')
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name)).sort()
  return Object.fromEntries(files.map((file) => [path.relative(folder, file), readFileSync(file, 'utf8')]))
}
