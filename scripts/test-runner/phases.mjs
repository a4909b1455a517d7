import path from 'node:path'
import { countPlaywright, countVitest } from './count.mjs'
import { playwrightFailures, vitestFailures } from './failures.mjs'
import { runProgram } from './run-program.mjs'
import { playwrightTimes, vitestTimes } from './slowest.mjs'

/**
 * @typedef {import('./run-program.mjs').Outcome} Outcome
 * @typedef {object} Results
 * @property {import('./count.mjs').Count} count
 * @property {import('./failures.mjs').Failure[]} failures
 * @property {import('./slowest.mjs').FileTime[]} times
 * @typedef {{ only?: string[] | undefined, except: string[] }} Selection test files, relative to the repository's root
 * @typedef {object} PhaseTraits
 * @property {string} [report] the file that the program reports to
 * @property {(outcome: Outcome) => Results} read
 * @property {(selection: Selection) => Promise<string[] | undefined>} [select] the arguments that run only some files, unless none is left
 * @property {(onOutput: (text: string) => void) => Promise<Outcome>} [run] replaces running the program as it is
 * @property {boolean} [isPreparation] whether later phases need what it builds or installs, so that it runs every time
 * @property {boolean} [usesTools] whether its tests use the programs that a preparation installs
 * @typedef {import('./run-program.mjs').Program & PhaseTraits} Phase
 */

const VITEST = 'node_modules/vitest/vitest.mjs'
const OWN_VITEST_REPORTERS = ['./scripts/test-runner/progress-reporter.mjs', './scripts/test-runner/resume/vitest-reporter.mjs']
const RESULTS_FOLDER = path.resolve(import.meta.dirname, '../../test-results')

/** A program that counts as one test, and fails by its exit code. @param {import('./run-program.mjs').Program} program @returns {Phase} */
export const checkPhase = (program) => ({
  ...program,
  read: ({ name, code, output }) => ({
    count: { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0 },
    failures: code === 0 ? [] : [{ title: name, why: output.trim().slice(-1_500) }],
    times: [],
  }),
})

/** @param {import('./run-program.mjs').Program} program @returns {Phase} */
export const preparationPhase = (program) => ({ ...checkPhase(program), isPreparation: true })

/** Lists the test files that Vitest would run. @param {string[]} args @param {Record<string, string>} [env] */
export async function listVitestFiles(args, env = {}) {
  const { code, output } = await runProgram({ name: 'list', args: [VITEST, 'list', ...args, '--filesOnly'], env })
  if (code !== 0) throw new Error(`Vitest could not list its tests:\n${output}`)
  return output.split('\n').flatMap((line) => /\S+\.test\.\w+$/.exec(line) ?? [])
}

/**
 * @param {string} name @param {string[]} kinds of test files, as in vitest.config.ts @param {number} workers @param {string[]} args
 * @returns {Phase}
 */
export function vitestPhase(name, kinds, workers, args) {
  const report = path.join(RESULTS_FOLDER, `${kinds.join('-')}.json`)
  const reporters = ['dot', 'json', ...OWN_VITEST_REPORTERS].map((one) => `--reporter=${one}`)
  const command = [VITEST, 'run', ...reporters, `--outputFile.json=${report}`]
  const env = { PHAT_TEST_KINDS: kinds.join(','), VITEST_MAX_WORKERS: String(workers) }
  return {
    name,
    args: [...command, ...args],
    env,
    report,
    async select({ only, except }) {
      const all = await listVitestFiles(args, env)
      const files = all.filter((file) => (only?.includes(file) ?? true) && !except.includes(file))
      return files.length > 0 ? [...command, ...files] : undefined
    },
    read: ({ code, output }) => ({
      count: countVitest(report, code),
      failures: vitestFailures(report, output),
      times: vitestTimes(output),
    }),
  }
}

/** Returns a regular expression that matches the end of any of these paths. @param {string[]} files */
const anyOf = (files) => `(${files.map((file) => file.replaceAll(/[^\w/-]/g, '\\$&')).join('|')})$`

/** @param {string} name @param {string[]} projects of playwright.config.ts @param {string[]} args @returns {Phase} */
export function playwrightPhase(name, projects, args) {
  const report = path.join(RESULTS_FOLDER, `${name}.json`)
  const reporters = '--reporter=line,json,./scripts/test-runner/resume/playwright-reporter.mjs'
  const command = ['node_modules/@playwright/test/cli.js', 'test', ...projects.map((one) => `--project=${one}`), reporters, ...args]
  return {
    name,
    args: command,
    // Playwright reads a file filter as a regular expression, and listing its tests would compile them all.
    select: async ({ only, except }) => [...command, '--pass-with-no-tests', only ? anyOf(only) : `^(?!.*${anyOf(except)})`],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report, CI: process.env.CI ?? '1' },
    report,
    read: ({ code }) => ({ count: countPlaywright(report, code), failures: playwrightFailures(report), times: playwrightTimes(report) }),
  }
}
