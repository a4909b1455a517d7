import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { readReport } from './read-report.mjs'

/** @typedef {{ title: string, why: string }} Failure */

const MAX_MESSAGE_LENGTH = 1_500

/** @param {string} testFile @param {string} title @param {string | undefined} why @returns {Failure} */
const failure = (testFile, title, why) => ({
  title: `${path.relative(process.cwd(), testFile)} › ${title}`,
  why: (why || 'no reason given').slice(0, MAX_MESSAGE_LENGTH),
})

/**
 * Finds the error of a `describe` block’s hook in the lines of progress-reporter.mjs, because Vitest’s JSON report leaves it out.
 * @param {string} output @param {string} testFile @returns {string | undefined}
 */
function hookErrorOf(output, testFile) {
  const [quoted] = /^"(?:[^"\\\n]|\\.)*"/.exec(output.split(`FAILED a hook of ${testFile}: `)[1] ?? '') ?? []
  return quoted && JSON.parse(quoted)
}

/** Lists the failures of a Vitest run, including files that did not load. @param {string} file its JSON report @returns {Failure[]} */
export function vitestFailures(file, output = '') {
  return (readReport(file)?.testResults ?? []).flatMap((/** @type {any} */ { name, status, message, assertionResults }) => {
    const failed = assertionResults.filter((/** @type {any} */ result) => result.status === 'failed')
    if (status === 'failed' && failed.length === 0) return [failure(name, 'the file', message || hookErrorOf(output, name))]
    return failed.map((/** @type {any} */ { fullName, failureMessages }) => failure(name, fullName, failureMessages?.[0]))
  })
}

/**
 * Joins all errors of a result, because Playwright reports a timeout separately from the error that says what was awaited. @param {any}
 * result
 */
const errorMessagesOf = (result) => (result?.errors ?? []).map((/** @type {{ message?: string }} */ { message = '' }) => message).join('\n')

/** Lists the failures in Playwright’s JSON report, including flaky tests. @param {string} file @returns {Failure[]} */
export function playwrightFailures(file) {
  const inSuite = (/** @type {any} */ { suites = [], specs = [] }) => [
    ...specs.flatMap((/** @type {any} */ { file: testFile, title, tests }) =>
      tests
        .filter((/** @type {any} */ { status }) => status === 'unexpected' || status === 'flaky')
        .map((/** @type {any} */ { results }) =>
          failure(testFile, title, stripVTControlCharacters(errorMessagesOf(results.find((/** @type {any} */ { error }) => error)))),
        ),
    ),
    ...suites.flatMap(inSuite),
  ]
  return inSuite(readReport(file) ?? {})
}

/** Formats the failures for the end of the log, which is all that some CI systems keep. @param {Failure[]} failures */
export const formatFailures = (failures) => failures.map(({ title, why }) => `FAILED ${title}\n${why.replaceAll(/^/gm, '  ')}\n`).join('\n')
