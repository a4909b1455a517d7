import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'

/**
 * Leaves out what is imported lazily: it is only needed to run a brick or a command.
 * @param {string} [exception] the path of a file whose lazy imports are kept @returns {import('esbuild').Plugin}
 */
const skipLazyImports = (exception) => ({
  name: 'skip-lazy-imports',
  setup: ({ onResolve }) =>
    onResolve({ filter: /./ }, ({ kind, importer }) =>
      kind === 'dynamic-import' && importer !== exception ? { external: true } : undefined,
    ),
})

/**
 * Loads TypeScript modules of the product as one esbuild bundle, which is several times faster than loading them with tsx.
 * @template Exports
 * @param {string} root the repository @param {string} contents a module that re-exports what is needed
 * @param {{ withLazyImportsOf?: string }} [options] a file whose lazy imports are needed too, relative to the repository
 * @returns {Promise<{ exports: Exports, sources: string[] }>} `sources` are the repository’s files in the bundle
 */
export async function loadBundle(root, contents, { withLazyImportsOf } = {}) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-generate-'))
  const outfile = path.join(folder, 'bundle.cjs')
  try {
    const { metafile } = await build({
      absWorkingDir: root,
      stdin: { contents, resolveDir: root },
      bundle: true,
      platform: 'node',
      outfile,
      // CommonJS has no `import.meta`. Modules build paths from it when they load, but no definition depends on those.
      define: { 'import.meta.url': JSON.stringify(pathToFileURL(outfile)), 'import.meta.dirname': JSON.stringify(folder) },
      metafile: true,
      plugins: [skipLazyImports(withLazyImportsOf && path.join(root, withLazyImportsOf))],
    })
    const sources = Object.keys(metafile.inputs).filter((file) => !/^<stdin>$|node_modules\//.test(file))
    return { exports: (await import(pathToFileURL(outfile).href)).default, sources }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
