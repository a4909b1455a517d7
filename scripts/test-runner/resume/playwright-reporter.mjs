import { formatResultLine, RUN_ERROR_LINE } from './result-lines.mjs'

/** @typedef {import('@playwright/test/reporter').TestCase} TestCase */

/** A test belongs to the file that Playwright loaded, which may have had a fixture define it. @param {TestCase} test */
function fileOf(test) {
  let suite = test.parent
  while (suite.type !== 'file' && suite.parent) suite = suite.parent
  return suite.location?.file ?? test.location.file
}

/** A Playwright reporter that prints a file's result once all of its tests have ended. */
export default class FileResultsReporter {
  /** @type {TestCase[]} */
  tests = []
  /** @type {Set<TestCase>} */
  ended = new Set()

  /** @param {unknown} _config @param {import('@playwright/test/reporter').Suite} suite */
  onBegin(_config, suite) {
    this.tests = suite.allTests()
  }

  onError() {
    console.log(RUN_ERROR_LINE)
  }

  /** @param {TestCase} test @param {import('@playwright/test/reporter').TestResult} result */
  onTestEnd(test, { status }) {
    // An interrupted test has no result, so its file runs again.
    if (status === 'interrupted') return
    this.ended.add(test)
    const file = fileOf(test)
    const tests = this.tests.filter((one) => fileOf(one) === file)
    if (!tests.every((one) => this.ended.has(one))) return
    const passed = tests.filter((one) => one.outcome() === 'expected').length
    // Playwright also reports a test as skipped if an error kept it from running.
    const skipped = tests.filter((one) => one.outcome() === 'skipped' && one.expectedStatus === 'skipped').length
    const count = { passed, failed: tests.length - passed - skipped, skipped }
    console.log(formatResultLine(file, count))
  }
}
