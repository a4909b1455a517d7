// npm run test:mutation -- FOLDER [--all]: makes small wrong changes to a copy of a folder, and lists those that no test catches.
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import provideUntrackedSources from '../../scripts/prisma/vitest-setup.mjs'
import { MUTATED_FILES, NEARBY_TESTS } from './folders.mjs'
import { describeResults, keepCaught } from './results.mjs'

const STRYKER = path.join(import.meta.dirname, 'node_modules/@stryker-mutator')
const WORK = '.cache/mutation'

/** The mutators that need `--all`. The others change conditions, comparisons, `&&`, `||`, `??`, `!` and booleans. */
const OPTIONAL_MUTATORS = [
  ...['ArithmeticOperator', 'ArrayDeclaration', 'ArrowFunction', 'AssignmentOperator', 'BlockStatement', 'MethodExpression'],
  ...['ObjectLiteral', 'OptionalChaining', 'Regex', 'UnaryOperator', 'UpdateOperator'],
]

/** What the unit tests of the bricks and the engine do not read. Leaving it out halves the copy. */
const UNUSED_BY_UNIT_TESTS = [
  '/app',
  '/docs',
  '/packaging',
  '*.md',
  '!/engine/protocol/delivery/README.md',
  '/e2e/**/*.*',
  '!/e2e/mutation/*.mjs',
  '!/e2e/released/*/evidence.json',
]

function run(file, args, options) {
  const { status } = spawnSync(file, args, { stdio: 'inherit', ...options })
  if (status !== 0) process.exit(status ?? 1)
}

function installStryker() {
  const modifiedMs = (file) => statSync(path.join(import.meta.dirname, file), { throwIfNoEntry: false })?.mtimeMs ?? 0
  if (modifiedMs('node_modules/.package-lock.json') >= modifiedMs('package-lock.json')) return
  run('npm', ['ci', '--prefix', 'e2e/mutation', '--loglevel=error', '--no-audit'], { shell: process.platform === 'win32' })
}

/** Returns the unit and integration tests in and near a folder. Only these count, because `npm test` runs no others. */
function findTests(folder) {
  const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard', folder, ...NEARBY_TESTS[folder]], { encoding: 'utf8' })
  // The decisions in `MUTATED_FILES` need no database.
  const isWanted = (file) => !(folder in MUTATED_FILES && file.includes('.integration.'))
  return files
    .split('\n')
    .filter((file) => isWanted(file) && /(?<!\.slow|\.system|\.model|\.heavy|\.long)\.test\.tsx?$/.test(file) && existsSync(file))
}

const { values, positionals } = parseArgs({ options: { all: { type: 'boolean' } }, allowPositionals: true })
const folder = positionals[0]?.replace(/\/$/, '')
if (positionals.length !== 1 || !Object.hasOwn(NEARBY_TESTS, folder)) {
  console.error(`Usage: npm run test:mutation -- FOLDER [--all]\nFOLDER is one of:\n  ${Object.keys(NEARBY_TESTS).join('\n  ')}`)
  process.exit(2)
}

process.chdir(path.resolve(import.meta.dirname, '../..'))
installStryker()
provideUntrackedSources()
mkdirSync(WORK, { recursive: true })

const tests = findTests(folder)
const needsServices = tests.some((file) => file.includes('.integration.test.'))
const name = `${WORK}/${folder.replaceAll('/', '-')}`
const resultsFile = `${name}.results.json`
const readResults = () => JSON.parse(readFileSync(resultsFile, 'utf8'))
if (existsSync(resultsFile)) writeFileSync(resultsFile, JSON.stringify(keepCaught(readResults())))

const config = {
  plugins: [path.join(STRYKER, 'vitest-runner/dist/src/index.js')],
  testRunner: 'vitest',
  vitest: { configFile: 'e2e/mutation/vitest.config.mjs', related: false },
  mutate: [`${folder}/${MUTATED_FILES[folder] ?? '**/*'}.ts`, '!**/*.{test,fixture}.ts'],
  // Nearly all strings are messages. Signed texts and digests are compared with fixed vectors instead.
  mutator: { excludedMutations: ['StringLiteral', ...(values.all ? [] : OPTIONAL_MUTATORS)] },
  // Stryker mutates a copy in this folder, and never the checkout.
  tempDirName: `${WORK}/sandbox`,
  cleanTempDir: 'always',
  ignorePatterns: [
    ...['/.*', '/dist', '/test-results', '/playwright-report', '*.test.*', '*.spec.*', '*.png'],
    ...(needsServices || folder.startsWith('app/') ? [] : UNUSED_BY_UNIT_TESTS),
    ...tests.map((file) => `!/${file}`),
  ],
  disableTypeChecks: false,
  // Stryker would load TypeScript to rewrite the paths in tsconfig.json, which are all relative.
  tsconfigFile: 'none',
  incremental: true,
  incrementalFile: resultsFile,
  concurrency: 1,
  // A timeout counts as caught, so a busy machine must not cause one. Stryker ends most endless loops sooner, by counting iterations.
  timeoutMS: 60_000,
  dryRunTimeoutMinutes: 20,
  reporters: ['progress'],
}
writeFileSync(`${name}.config.json`, JSON.stringify(config))
const env = { ...process.env, PHAT_MUTATION: JSON.stringify({ folder, tests, needsServices }) }
run(process.execPath, [path.join(STRYKER, 'core/bin/stryker.js'), 'run', `${name}.config.json`], { env })
console.log(describeResults(readResults()))
