import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { readReport } from './read-report.mjs'

/** @typedef {{ title: string, why: string }} Failure */

const LONGEST = 1_500

/** @param {string} place @param {string} title @param {string | undefined} why @returns {Failure} */
const failure = (place, title, why) => ({
  title: `${path.relative(process.cwd(), place)} › ${title}`,
  why: (why || 'no reason given').slice(0, LONGEST),
})

/** What failed in vitest's JSON report, a file that did not load among it. @param {string} file @returns {Failure[]} */
export function vitestFailures(file) {
  return (readReport(file)?.testResults ?? []).flatMap((/** @type {any} */ { name, status, message, assertionResults }) => {
    const failed = assertionResults.filter((/** @type {any} */ result) => result.status === 'failed')
    if (status === 'failed' && failed.length === 0) return [failure(name, 'the file', message)]
    return failed.map((/** @type {any} */ { fullName, failureMessages }) => failure(name, fullName, failureMessages?.[0]))
  })
}

/** A time that ran out is an error of its own, before the one that says what was waited for. @param {any} result */
const whyOf = (result) => (result?.errors ?? []).map((/** @type {{ message?: string }} */ { message = '' }) => message).join('\n')

/** What failed in Playwright's JSON report, at its first try too. @param {string} file @returns {Failure[]} */
export function playwrightFailures(file) {
  const inSuite = (/** @type {any} */ { suites = [], specs = [] }) => [
    ...specs.flatMap((/** @type {any} */ { file: place, title, tests }) =>
      tests
        .filter((/** @type {any} */ { status }) => status === 'unexpected' || status === 'flaky')
        .map((/** @type {any} */ { results }) =>
          failure(place, title, stripVTControlCharacters(whyOf(results.find((/** @type {any} */ { error }) => error)))),
        ),
    ),
    ...suites.flatMap(inSuite),
  ]
  return inSuite(readReport(file) ?? {})
}

/** The failures once more where a log ends, which is all that some keep of it. @param {Failure[]} failures */
export const formatFailures = (failures) => failures.map(({ title, why }) => `FAILED ${title}\n${why.replaceAll(/^/gm, '  ')}\n`).join('\n')
