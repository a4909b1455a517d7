import { execFileSync } from 'node:child_process'

// The sources of the built programs that tests start. Vitest finds affected tests by their imports, so it misses this dependency.
const PROGRAMS = /^((app\/_schemas|bricks|engine|prisma|scripts\/(build|generate))\/|package-lock\.json$)/
const STARTS_PROGRAMS = ['engine/adapters/worker-threads', 'engine/cli', 'engine/runtime', 'engine/sdk', 'e2e/released']
// The tests that depend on the generated Prisma client and the migrations, which Vitest cannot see from their imports.
const USES_DATABASE = ['engine', 'app/_server', 'scripts/prisma', 'scripts/generate']
// The tests that read pages, examples and sources as files, which Vitest cannot see from their imports.
const READ_FILES = [
  'app/_features/docs/codes/every-code',
  'app/_features/docs/manual/lists',
  'app/_features/docs/manual/moved-sections',
  'app/_ui/display/markdown-view',
  'bricks/catalogue',
  'e2e/released/formats',
  'e2e/released/releases',
  'scripts/checks/root-addresses',
]
const READ_BY_SDK_TESTS =
  /^(docs\/(typescript|reference\/sdk-recipes)\.md|package\.json)$|^public\/(templates|template-parameters|custom-bricks)\//
const READ_BY_SOLIDITY_TESTS = /^(docs\/contracts\.md$|(packaging\/contracts|e2e\/solidity|engine\/contracts\/interfaces)\/)/
const READ_BY_OPERATIONS_TESTS = /^(docs\/(monitoring|reference\/(configuration|health-states))\.md|packaging\/compose\.yaml)$/
const PRODUCT =
  /^(app|bricks|docs|engine|prisma|public|scripts\/(build|generate))\/|^(scripts\/load-env-files\.mjs|next\.config\.ts|proxy\.ts|package(-lock)?\.json|phat\.mjs|postcss\.config\.mjs)$/
const ONLY_TESTED = /\.(test|fixture)\.(tsx?|mjs)$|^engine\/bench\//

/** @param {string[]} args */
const git = (args) =>
  execFileSync('git', args, { encoding: 'utf8' })
    .split('\n')
    .filter((line) => line !== '')

/** Returns the files that differ from a revision, including untracked ones. @param {string} revision @throws if git has no such revision */
export const changedSince = (revision) => [
  ...git(['diff', '--name-only', revision]),
  ...git(['ls-files', '--others', '--exclude-standard']),
]

/**
 * Returns the tests that a change can affect, besides those that import a changed file.
 * @param {string[]} changed
 * @returns {{ tests: string[], journeys: 'all' | 'changed' }} `tests` are path prefixes; journeys that changed themselves always run
 */
export function touchedBy(changed) {
  const sources = changed.filter((file) => !ONLY_TESTED.test(file))
  return {
    tests: [
      ...READ_FILES,
      ...(sources.some((file) => PROGRAMS.test(file)) ? STARTS_PROGRAMS : []),
      ...(sources.some((file) => READ_BY_SDK_TESTS.test(file)) ? ['engine/sdk'] : []),
      ...(sources.some((file) => READ_BY_SOLIDITY_TESTS.test(file)) ? ['e2e/solidity', 'e2e/released/packages'] : []),
      ...(sources.some((file) => READ_BY_OPERATIONS_TESTS.test(file)) ? ['e2e/operations'] : []),
      ...(sources.some((file) => file.startsWith('prisma/')) ? USES_DATABASE : []),
    ],
    journeys: sources.some((file) => PRODUCT.test(file)) ? 'all' : 'changed',
  }
}
