import { formatResultLine, RUN_ERROR_LINE } from './result-lines.mjs'

/** A Vitest reporter that prints each file's result when the file has ended. */
export default class FileResultsReporter {
  /** @type {import('vitest/node').Vitest | undefined} */
  vitest
  hasReportedError = false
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
    this.reportUnhandledErrors()
  }

  onTestRunEnd() {
    this.reportUnhandledErrors()
  }

  /** Vitest itself reports unhandled errors only after a whole run, which a run that is stopped never reaches. */
  reportUnhandledErrors() {
    if (this.hasReportedError || !this.vitest?.state.getUnhandledErrors().length) return
    this.hasReportedError = true
    console.log(RUN_ERROR_LINE)
  }
}
