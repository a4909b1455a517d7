import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'

const root = path.resolve(import.meta.dirname, '..')

/** Reads a page of the manual, or of the one in the folder `PHAT_TEST_MANUAL`. */
export const readManual = (page: string): string => readFileSync(path.resolve(root, process.env.PHAT_TEST_MANUAL ?? 'docs', page), 'utf8')

const manual = ['typescript.md', 'reference/sdk-recipes.md'].map(readManual).join('\n')
/** The manual’s examples, by the file name in their first line. */
const examples = new Map([...manual.matchAll(/^```ts\n\/\/ (\S+)\n(.*?)^```/gms)].map(([, name = '', code = '']) => [name, code]))

/** The error that the manual shows for `wrong-wire.ts`. */
export const WRONG_WIRE_ERROR = /^error TS.*$/m.exec(manual)?.[0] ?? 'The manual shows no type error.'

/** Makes a user’s project of a folder in which phat-bricks is installed: the manual’s examples, and `wrong-wire.ts`. */
export function createProject(folder: string) {
  const write = (name: string, text: string) => writeFileSync(path.join(folder, name), text)
  write('package.json', '{ "type": "module" }')
  for (const [name, code] of examples) write(name, code)
  const tests = [...examples.keys()].filter((name) => name.endsWith('.test.ts'))
  write('wrong-wire.ts', examples.get('feed.ts')?.replace('{ value: price.value }', '{ value: api.body }') ?? '')
  cpSync(path.join(root, 'public/custom-bricks/json-number.json'), path.join(folder, 'json-number.json'))
  cpSync(path.join(root, 'e2e/released/ea396256/evidence.json'), path.join(folder, 'evidence.json'))
  mkdirSync(path.join(folder, 'node_modules'), { recursive: true })
  symlinkSync(path.join(root, 'node_modules/vitest'), path.join(folder, 'node_modules/vitest'))

  /** Runs Node.js in the project, until it exits by itself. */
  function node(...args: string[]) {
    const env = { PATH: process.env.PATH, NODE_ENV: 'test' as const }
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8', timeout: 180_000 })
    return { status, output: stripVTControlCharacters(stdout + stderr) }
  }

  return {
    write,
    node,
    /** The examples that import only the package, and the tests, which also import Node’s test runner. */
    sources: [...examples.keys()].filter((name) => !name.endsWith('.test.ts')),
    tests,
    /** Checks files with `tsc --strict`, including the package’s declarations, and without Node’s types. */
    tsc(files: string[], options: object = {}) {
      const strict = { strict: true, noEmit: true, skipLibCheck: false, types: [], resolveJsonModule: true }
      write('tsconfig.json', JSON.stringify({ files, compilerOptions: { ...strict, target: 'es2022', module: 'nodenext', ...options } }))
      return node(path.join(root, 'node_modules/typescript-native/bin/tsc'), '--pretty', 'false')
    },
    /** Runs copies of the tests that import `test` from Vitest, as the manual allows. */
    vitest() {
      for (const name of tests) write(`vitest-${name}`, examples.get(name)?.replace("'node:test'", "'vitest'") ?? '')
      return node(path.join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--maxWorkers=1', '--testTimeout=60000', 'vitest-')
    },
  }
}
