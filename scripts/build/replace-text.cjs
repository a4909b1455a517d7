/**
 * A loader that changes some words of a package’s module, and fails the build where a new version lacks them.
 * @this {{ resourcePath: string, getOptions(): { from: string, to: string } }} @param {string} source
 */
module.exports = function replaceText(source) {
  const { from, to } = this.getOptions()
  if (!source.includes(from)) throw new Error(`${this.resourcePath} no longer has "${from}". Look at its rule in next.config.ts.`)
  return source.replaceAll(from, to)
}
