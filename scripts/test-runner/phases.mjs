import path from 'node:path'
import { countPlaywright, countVitest } from './count.mjs'
import { playwrightFailures, vitestFailures } from './failures.mjs'
import { playwrightTimes, vitestTimes } from './slowest.mjs'

/**
 * @typedef {import('./run-program.mjs').Outcome} Outcome
 * @typedef {object} Results
 * @property {import('./count.mjs').Count} count
 * @property {import('./failures.mjs').Failure[]} failures
 * @property {import('./slowest.mjs').FileTime[]} times
 * @typedef {import('./run-program.mjs').Program & { report?: string, read(outcome: Outcome): Results }} Phase
 * a program, the file that it reports to, and how to read its results
 */

export const VITEST = 'node_modules/vitest/vitest.mjs'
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

/**
 * @param {string} name @param {string[]} kinds of test files, as in vitest.config.ts @param {number} workers @param {string[]} args
 * @returns {Phase}
 */
export function vitestPhase(name, kinds, workers, args) {
  const report = path.join(RESULTS_FOLDER, `${kinds.join('-')}.json`)
  const reporters = ['dot', 'json', './scripts/test-runner/progress-reporter.mjs'].map((one) => `--reporter=${one}`)
  return {
    name,
    args: [VITEST, 'run', ...reporters, `--outputFile.json=${report}`, ...args],
    env: { PHAT_TEST_KINDS: kinds.join(','), VITEST_MAX_WORKERS: String(workers) },
    report,
    read: ({ code, output }) => ({
      count: countVitest(report, code),
      failures: vitestFailures(report, output),
      times: vitestTimes(output),
    }),
  }
}

/** @param {string} name @param {string[]} projects of playwright.config.ts @param {string[]} args @returns {Phase} */
export function playwrightPhase(name, projects, args) {
  const report = path.join(RESULTS_FOLDER, `${name}.json`)
  return {
    name,
    args: ['node_modules/@playwright/test/cli.js', 'test', ...projects.map((one) => `--project=${one}`), '--reporter=line,json', ...args],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report, CI: process.env.CI ?? '1' },
    report,
    read: ({ code }) => ({ count: countPlaywright(report, code), failures: playwrightFailures(report), times: playwrightTimes(report) }),
  }
}
