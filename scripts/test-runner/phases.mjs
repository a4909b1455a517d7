import { mkdirSync, rmSync } from 'node:fs'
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
 * @typedef {import('./run-program.mjs').Program & { read(outcome: Outcome): Results }} Phase a program, and how to read its results
 */

export const VITEST = 'node_modules/vitest/vitest.mjs'
const RESULTS_FOLDER = path.resolve(import.meta.dirname, '../../test-results')

/** Deletes the report of an earlier run, so that a runner that crashes is not judged by it. @param {string} name @returns {string} its path */
function resetReport(name) {
  const report = path.join(RESULTS_FOLDER, `${name}.json`)
  mkdirSync(RESULTS_FOLDER, { recursive: true })
  rmSync(report, { force: true })
  return report
}

/** A program that counts as one test, and fails by its exit code. @param {import('./run-program.mjs').Program} program @returns {Phase} */
export const checkPhase = (program) => ({
  ...program,
  read: ({ name, code, output }) => ({
    count: { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0 },
    failures: code === 0 ? [] : [{ title: name, why: output.trim().slice(-1_500) }],
    times: [],
  }),
})

export const buildPhase = checkPhase({ name: 'build', args: ['scripts/build/build.mjs'] })

/** @param {string} project of vitest.config.ts @param {string[]} [args] @returns {Phase} */
export function vitestPhase(project, args = []) {
  const report = resetReport(project)
  const reporters = ['dot', 'json', './scripts/test-runner/progress-reporter.mjs'].map((name) => `--reporter=${name}`)
  return {
    name: project,
    args: [VITEST, 'run', `--project=${project}`, ...reporters, `--outputFile.json=${report}`, ...args],
    read: ({ code }) => ({ count: countVitest(report, code), failures: vitestFailures(report), times: vitestTimes(report) }),
  }
}

/** @param {string} name @param {string} project of playwright.config.ts @param {string[]} [args] @returns {Phase} */
export function playwrightPhase(name, project, args = []) {
  const report = resetReport(`${project}-browser`)
  return {
    name,
    args: ['node_modules/@playwright/test/cli.js', 'test', `--project=${project}`, '--reporter=line,json', ...args],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: report, CI: process.env.CI ?? '1' },
    read: ({ code }) => ({ count: countPlaywright(report, code), failures: playwrightFailures(report), times: playwrightTimes(report) }),
  }
}
