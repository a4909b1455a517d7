import path from 'node:path'

/**
 * A Vitest reporter that prints `[done/total]` after each file, as Playwright's line reporter does after each test. It adds the file's time
 * with its imports and hooks, which Vitest's JSON report leaves out.
 */
export default class ProgressReporter {
  done = 0
  total = 0

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.total = files.length
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    this.done += 1
    const { collectDuration, duration } = file.diagnostic()
    const progress = `[${this.done}/${this.total}]`
    console.log(`${progress} ${Math.round(collectDuration + duration)} ms ${path.relative(process.cwd(), file.moduleId)}`)
    // Vitest itself names failures only at the end, so a run that is stopped would leave none in its log.
    for (const { message } of file.errors()) console.log(`${progress} FAILED the file: ${message}`)
    for (const suite of file.children.allSuites())
      for (const { message } of suite.errors())
        console.log(`${progress} FAILED a hook of ${file.moduleId}: ${JSON.stringify(`${suite.fullName}: ${message}`)}`)
    for (const test of file.children.allTests('failed'))
      console.log(`${progress} FAILED ${test.fullName}: ${test.result().errors?.[0]?.stack}`)
  }
}
