import { readReport } from './read-report.mjs'

/**
 * @typedef {{ file: string, seconds: number }} FileTime
 * @typedef {{ suites?: Suite[], specs?: { tests: { results: { duration: number }[] }[] }[] }} Suite a file or `describe` block of Playwright
 */

/** How long each Vitest file took, from the lines of progress-reporter.mjs. @param {string} output @returns {FileTime[]} */
export const vitestTimes = (output) =>
  [...output.matchAll(/\[\d+\/\d+\] (\d+) ms (.+)/g)].map(([, ms, file = '']) => ({ file, seconds: Number(ms) / 1000 }))

/** @param {Suite} suite @returns {number[]} */
const durationsMs = ({ suites = [], specs = [] }) => [
  ...specs.flatMap(({ tests }) => tests.flatMap(({ results }) => results.map(({ duration }) => duration))),
  ...suites.flatMap(durationsMs),
]

/** How long the tests of each file of a Playwright report took together. @param {string} report @returns {FileTime[]} */
export function playwrightTimes(report) {
  /** @type {(Suite & { file: string })[]} */
  const files = readReport(report)?.suites ?? []
  return files.map((suite) => ({ file: suite.file, seconds: durationsMs(suite).reduce((sum, ms) => sum + ms, 0) / 1000 }))
}

/** Lists the slowest files, the slowest first. @param {FileTime[]} times @param {number} limit */
export const formatSlowest = (times, limit) =>
  times
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, limit)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`)
    .join('\n')
