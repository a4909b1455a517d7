import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createProject, WRONG_WIRE_ERROR } from '../../e2e/typescript-project.fixture'
import { buildSdk } from '../../scripts/build/sdk.mjs'
import { SOURCES } from '../cli/project/files'
import { sampleGraphs } from './graphs.fixture'
import { toTypeScript } from './to-typescript'

// The built files are copied as npm would install them. e2e/system/install.heavy.spec.ts repeats the main checks with the real tarball.
const root = path.resolve(import.meta.dirname, '../..')
const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-project-'))
const installed = path.join(folder, 'node_modules/phat-bricks')
const PASSED = { status: 0, output: '' }
let project: ReturnType<typeof createProject>

beforeAll(async () => {
  await buildSdk(root)
  const programs: string[] = JSON.parse(readFileSync(path.join(root, 'dist/built.json'), 'utf8')).files
  for (const file of ['package.json', 'engine/contracts/interfaces', ...['sdk', 'prebuilds', ...programs].map((name) => `dist/${name}`)])
    cpSync(path.join(root, file), path.join(installed, file), { recursive: true })
  project = createProject(folder)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('the manual’s examples, the code of every template and the type tests pass the strictest tsc', () => {
  const files = new Map(sampleGraphs().map(([name, graph]) => [`${name}.ts`, toTypeScript(graph)]))
  files.set('types.ts', readFileSync(path.join(import.meta.dirname, 'types.fixture.ts'), 'utf8').replace('./index', 'phat-bricks'))
  files.set('new-project.ts', SOURCES['feed.ts'] ?? '')
  files.set(
    'client.ts',
    `import { compile } from 'phat-bricks'
    import { createClient } from 'phat-bricks/client'
    import flow from './feed.js'
    const saved = await createClient({ url: '' }).createWorkflow({ body: { graph: flow.toJSON() } })
    await compile(saved.graph)`,
  )
  for (const [name, code] of files) project.write(name, code)
  const strictest = { noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true, noUnusedLocals: true, declaration: true }
  expect(project.tsc([...project.sources, ...files.keys()], strictest)).toEqual(PASSED)
})

test('under bundler resolution, a wrong wire is the only error, and reads as in the manual', () => {
  project.write('client-too.ts', "import 'phat-bricks/client'")
  const { output } = project.tsc([...project.sources, 'client-too.ts', 'wrong-wire.ts'], { module: 'esnext', moduleResolution: 'bundler' })
  expect(output.match(/^\S.*/gm)?.map((line) => line.replace(/\(\d+,\d+\)/, ''))).toEqual([`wrong-wire.ts: ${WRONG_WIRE_ERROR}`])
})

test('the manual’s tests have no type error, and pass in Node.js and in Vitest', () => {
  const nodeTypes = { types: ['node'], typeRoots: [path.join(root, 'node_modules/@types')] }
  expect(project.tsc(project.tests, { skipLibCheck: true, ...nodeTypes })).toEqual(PASSED)
  const inNode = project.node('--import', 'phat-bricks/register', '--test', ...project.tests)
  expect(inNode.status, inNode.output).toBe(0)
  expect(inNode.output).toMatch(/pass 7$/m)
  const { status, output } = project.vitest()
  expect(status, output).toBe(0)
  expect(output).toMatch(/Test Files +3 passed/)
})

test('CommonJS requires both entry points and resolves deep paths, a Script runs, and the process exits by itself', () => {
  project.write(
    'script.cjs',
    `const { bricks, dryRun, workflow } = require('phat-bricks')
    require('phat-bricks/client').createClient({ url: 'http://127.0.0.1' })
    require('phat-bricks/package.json')
    require.resolve('phat-bricks/engine/contracts/interfaces/IFeed.sol')
    const flow = workflow('Script')
    const { run } = flow.add('trigger', bricks.manual.v1())
    const code = 'function main(): string { return String(6 * 7) }'
    flow.add('script', bricks.script.v2({ code, language: 'typescript', inputs: {}, output: 'decimal' }, { run }))
    dryRun(flow).then(({ steps, reason }) => console.log(steps.script?.outputs.value ?? reason))`,
  )
  expect(project.node('--no-warnings', 'script.cjs')).toEqual({ status: 0, output: '42\n' })
})

test.each([['compile'], ['dry-run', '--sample'], ['stress'], ['backtest', '--history', 'demo', '--days', '1']])(
  'phat %s takes a TypeScript module',
  (command, ...options) => {
    project.write('keyed.ts', (SOURCES['feed.ts'] ?? '').replace(/\{secret:\w+\}/, 'demo-api-key'))
    project.write('phat.mjs', "import { main } from 'phat-bricks/dist/phat.js'\nprocess.exitCode = await main(process.argv.slice(2))")
    const { status, output } = project.node('phat.mjs', command, 'keyed.ts', ...options)
    expect(status, output).toBe(0)
  },
)

test('importing the package loads no brick, compiler, sandbox, network or database code', () => {
  const read = (file: string) => readFileSync(path.join(installed, 'dist', file), 'utf8')
  const loaded = new Set(['index.js'])
  for (const file of loaded) for (const [, next = ''] of read(file).matchAll(/(?:from|import) ?"\.\/([^"]+)"/g)) loaded.add(next)
  const code = [...loaded].map(read).join('\n')
  const all = readdirSync(path.join(installed, 'dist')).flatMap((file) => (file.endsWith('.js') ? read(file) : []))
  for (const marker of ['title:"Median"', 'unwired_input', 'QTS_NewRuntime', 'UND_ERR', 'PrismaClient']) {
    expect(
      all.some((text) => text.includes(marker)),
      `${marker} is in the package`,
    ).toBe(true)
    expect(code.includes(marker), `${marker} is loaded`).toBe(false)
  }
  expect(read('sdk/client/index.js')).not.toMatch(/^import /m)
})
