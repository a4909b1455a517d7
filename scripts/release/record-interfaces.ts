import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import type { Graph } from '../../engine/sdk'
import { describeContracts, RECEIVER } from './contracts-package'
import { exportedNames } from './exported-names'
import { type InstalledRelease, readJson } from './installed-release'
import { feed } from './workflows'

/** Recorded files by name. A string is written as it is, and anything else as JSON. */
export type Files = Record<string, unknown>

/** Records what a release offers without running an installation. */
export async function recordInterfaces(release: InstalledRelease): Promise<Files> {
  const overview = await release.phat(['--help'])
  const commands = [...overview.matchAll(/^ {2}([a-z][\w-]*) {2,}/gm)].flatMap(([, name]) => name ?? [])
  const sections: string[] = []
  for (const name of commands) sections.push(`### phat ${name} --help\n${await release.phat([name, '--help'])}`)
  const hasContractsPackage = existsSync(path.join(release.sourceFolder, 'packaging/contracts'))
  return {
    'cli-help.txt': [`### phat  --help\n${overview}`, ...sections].join('\n'),
    ...(await recordBricks(release)),
    ...(await recordGraphs(release)),
    'migrations.json': hashMigrations(path.join(release.packageFolder, 'prisma/migrations')),
    'sdk.json': await recordSdk(release),
    ...(commands.includes('init') && { 'init-project.json': await recordNewProject(release) }),
    ...(hasContractsPackage && { 'contracts-package.json': { contracts: describeContracts(release.sourceFolder), receiver: RECEIVER } }),
  }
}

async function recordBricks({ phat }: InstalledRelease): Promise<Files> {
  const list = async (...flags: string[]): Promise<{ id: string; version: number }[]> =>
    JSON.parse(await phat(['brick', 'list', '--json', ...flags]))
  const newest = await list()
  const earlier = (await list('--all')).filter(({ id, version }) => !newest.some((brick) => brick.id === id && brick.version === version))
  return { 'bricks.json': newest, 'bricks-earlier.json': earlier }
}

const importFrom = ({ packageFolder }: InstalledRelease, file: string) => import(pathToFileURL(path.join(packageFolder, file)).href)

async function recordGraphs(release: InstalledRelease): Promise<Files> {
  const { compile }: typeof import('../../engine/sdk') = await importFrom(release, 'dist/index.js')
  const list = (folder: string) => readdirSync(path.join(release.sourceFolder, folder)).sort()
  const files = [
    ...list('bricks').map((id) => `bricks/${id}/example.json`),
    ...list('public/templates').map((name) => `public/templates/${name}`),
  ]
  const shipped = files.filter((name) => name.endsWith('.json') && existsSync(path.join(release.sourceFolder, name)))
  const graphs: Record<string, Graph> = {
    ...Object.fromEntries(shipped.map((file) => [file, readJson<Graph>(release.sourceFolder, file)])),
    'feed with a custom brick and a parameter': feed,
  }
  const ids: Files = {}
  for (const [name, graph] of Object.entries(graphs)) {
    const { bundleId } = await compile(graph)
    if (!bundleId) throw new Error(`The release does not compile ${name}.`)
    ids[name] = bundleId
  }
  return { 'graphs.json': graphs, 'bundle-ids.json': ids }
}

function hashMigrations(folder: string): Files {
  const names = readdirSync(folder).filter((name) => existsSync(path.join(folder, name, 'migration.sql')))
  const hashOf = (name: string) =>
    createHash('sha256')
      .update(readFileSync(path.join(folder, name, 'migration.sql')))
      .digest('hex')
  return Object.fromEntries(names.sort().map((name) => [name, hashOf(name)]))
}

async function recordSdk(release: InstalledRelease): Promise<object> {
  const sdk: typeof import('../../engine/sdk') = await importFrom(release, 'dist/index.js')
  const client: typeof import('../../engine/sdk/client') = await importFrom(release, 'dist/sdk/client/index.js')
  function exportsOf(module: object, declarations: string) {
    const names = exportedNames(readFileSync(path.join(release.packageFolder, declarations), 'utf8'))
    return { values: Object.keys(module).sort(), types: names.filter((name) => !(name in module)) }
  }
  return {
    exports: Object.keys(readJson<{ exports: object }>(release.packageFolder, 'package.json').exports),
    'phat-bricks': {
      ...exportsOf(sdk, 'dist/sdk/index.d.ts'),
      workflow: Object.keys(sdk.workflow('')).sort(),
      bricks: Object.fromEntries(Object.entries(sdk.bricks).map(([name, versions]) => [name, Object.keys(versions).join(' ')])),
    },
    'phat-bricks/client': {
      ...exportsOf(client, 'dist/sdk/client/index.d.ts'),
      methods: Object.keys(client.createClient({ url: 'http://127.0.0.1' })).sort(),
    },
    mcpTools: await listMcpTools(release),
  }
}

async function listMcpTools({ packageFolder, workFolder }: InstalledRelease): Promise<object[]> {
  const client = new Client({ name: 'release-recorder', version: '1' })
  const args = [path.join(packageFolder, 'phat.mjs'), 'mcp']
  await client.connect(new StdioClientTransport({ command: process.execPath, args, cwd: workFolder }))
  const { tools } = await client.listTools().finally(() => client.close())
  return tools.map(({ name, inputSchema }) => ({ name, inputSchema }))
}

async function recordNewProject({ phat, workFolder }: InstalledRelease): Promise<Files> {
  await phat(['init', 'project'])
  const folder = path.join(workFolder, 'project')
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name)).sort()
  return Object.fromEntries(files.map((file) => [path.relative(folder, file), readFileSync(file, 'utf8')]))
}
