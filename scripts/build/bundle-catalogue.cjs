const path = require('node:path')
const { build } = require('esbuild')

/**
 * A loader that bundles bricks/index.ts with every brick's folder into one module, for browsers. Each brick is also a dynamic import of
 * bricks/on-demand.ts, so Turbopack treats it as a small chunk, and would merge a new copy of all of them for each user of the catalogue.
 * One large module becomes one file that they share. The kit and the libraries stay outside it, so they exist only once in a page.
 * @this {{ resourcePath: string }}
 */
module.exports = async function bundleCatalogue() {
  const folder = path.dirname(this.resourcePath)
  /** @type {import('esbuild').Plugin} */
  const externalKit = {
    name: 'external-kit',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^\..*\/kit(\/|$)/ }, ({ path: specifier, resolveDir }) => ({
        path: `./${path.relative(folder, path.resolve(resolveDir, specifier)).replaceAll('\\', '/')}`,
        external: true,
      })),
  }
  const { outputFiles } = await build({
    entryPoints: [this.resourcePath],
    bundle: true,
    format: 'esm',
    packages: 'external',
    charset: 'utf8',
    plugins: [externalKit],
    write: false,
  })
  return outputFiles.map(({ text }) => text).join('')
}
