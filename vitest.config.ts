import path from 'node:path'
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { nativeCrypto } from './scripts/test-native-crypto.mjs'
import { plainExports } from './scripts/test-plain-exports.mjs'
import { SpreadSystemTests } from './scripts/test-runner/sequencer.mjs'

const FOLDERS = '{bricks,engine,app,scripts,e2e,prisma}'
const SERVICES = ['scripts/test-setup.mjs']

/** These flags save CPU time when every core is busy: fewer garbage collections, on one thread, and only hot code is optimized. */
const V8_FLAGS = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  // Node.js 24 refuses this flag.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=700000'] : []),
]

/** The kinds of test files, each with its timeout in minutes. A file's name gives its kind, as in `x.slow.test.ts`; without one it is `unit`. */
const TIMEOUT_MINUTES: Readonly<Record<string, number>> = { unit: 1, integration: 1, slow: 2, system: 10, model: 10, heavy: 10, long: 30 }

/** A project of one or more kinds of test files. Any kind but `unit` gets Postgres and the built programs. */
function project(...kinds: string[]): TestProjectInlineConfiguration {
  const others = Object.keys(TIMEOUT_MINUTES).filter((kind) => !kinds.includes(kind))
  const name = kinds.join('+')
  return {
    extends: true,
    test: {
      name,
      include: kinds.map((kind) => `${FOLDERS}/**/*.${kind === 'unit' ? '' : `${kind}.`}test.{ts,tsx,mjs}`),
      exclude: [...configDefaults.exclude, ...others.map((kind) => `**/*.${kind}.test.*`)],
      globalSetup: name === 'unit' ? [] : SERVICES,
      testTimeout: 60_000 * Math.max(...kinds.map((kind) => TIMEOUT_MINUTES[kind] ?? 0)),
    },
  }
}

function chooseProjects(): TestProjectInlineConfiguration[] {
  // scripts/test.mjs runs several kinds as one project, because each project compiles and imports the code base again.
  if (process.env.PHAT_TEST_KINDS) return [project(...process.env.PHAT_TEST_KINDS.split(','))]
  const kinds = process.env.PHAT_TEST_LONG === '1' ? ['unit', 'slow', 'long'] : ['unit', 'integration', 'slow', 'system', 'model', 'heavy']
  return kinds.map((kind) => project(kind))
}

export default defineConfig({
  plugins: [plainExports, nativeCrypto],
  resolve: { alias: { '@': path.resolve(import.meta.dirname) } },
  test: {
    projects: chooseProjects(),
    globalSetup: ['scripts/prisma/vitest-setup.mjs'],
    setupFiles: ['scripts/test-worker.mjs'],
    pool: 'forks',
    maxWorkers: 2,
    sequence: { sequencer: SpreadSystemTests },
    execArgv: V8_FLAGS,
    // Importing took longer than testing, so test files share a process and its modules. A test restores whatever global state it changes.
    isolate: false,
    restoreMocks: true,
    unstubEnvs: true,
    unstubGlobals: true,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
  },
})
