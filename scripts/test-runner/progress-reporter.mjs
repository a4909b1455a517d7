/** A Vitest reporter that prints `[done/total]` after each file, as Playwright's line reporter does after each test. */
export default class ProgressReporter {
  done = 0
  total = 0

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.total = files.length
  }

  onTestModuleEnd() {
    this.done += 1
    console.log(`[${this.done}/${this.total}]`)
  }
}
