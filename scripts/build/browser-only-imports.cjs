/**
 * A loader that removes a component's dynamic imports and web workers from the server's bundle. Only effects and event handlers use them,
 * and those do not run on the server, but Turbopack would compile all that they import a second time.
 * @param {string} source
 */
module.exports = function browserOnlyImports(source) {
  const failure = `new Error('This code loads only in a browser. To render it on the server, see the rule in next.config.ts.')`
  return source
    .replace(/(?<!typeof )\bimport\('[^']+'\)/g, `Promise.reject(${failure})`)
    .replace(/\bnew Worker\(new URL\('[^']+', import\.meta\.url\)/g, 'new Worker(undefined')
}
