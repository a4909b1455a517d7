import { formatResultLine } from './result-lines.mjs'

const ONE_FAILURE = { passed: 0, failed: 1, skipped: 0 }

/** A Vitest reporter that prints each file's result when the file has ended. */
export default class FileResultsReporter {
  /** @type {import('vitest/node').Vitest | undefined} */
  vitest
  reportedErrors = 0
  isStopping = false

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    this.vitest = vitest
    vitest.onCancel(() => {
      this.isStopping = true
    })
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    const states = [...file.children.allTests()].map((test) => test.result().state)
    const countOf = (/** @type {string} */ state) => states.filter((one) => one === state).length
    const count = { passed: countOf('passed'), failed: Math.max(countOf('failed'), file.ok() ? 0 : 1), skipped: countOf('skipped') }
    // The remaining tests of a run that is being stopped count as skipped, or are still pending.
    const isComplete = !this.isStopping && !states.includes('pending')
    if (isComplete) console.log(formatResultLine(file.moduleId, count))
    this.failUnhandledErrors(file.moduleId)
  }

  onTestRunEnd() {
    this.failUnhandledErrors()
  }

  /** Fails the file of each new unhandled error, which Vitest itself reports only after a whole run. @param {string} [lastFile] */
  failUnhandledErrors(lastFile) {
    const errors = this.vitest?.state.getUnhandledErrors() ?? []
    for (const error of errors.slice(this.reportedErrors)) {
      const file = Object(error).VITEST_TEST_PATH ?? lastFile
      if (file) console.log(formatResultLine(file, ONE_FAILURE))
    }
    this.reportedErrors = errors.length
  }
}
