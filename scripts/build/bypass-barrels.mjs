import { readFile } from 'node:fs/promises'
import path from 'node:path'

const LIST = /^export \{[^}]+\} from '[^']+'/gm
const LISTED = 'listed:'

/**
 * An esbuild plugin that makes an import from a barrel file (an index that re-exports) load only the module that defines the name.
 * With code splitting, esbuild does that for `export *` but not for named re-exports, so each named list becomes a module of its own.
 * @param {RegExp} barrels matches the barrel files @returns {import('esbuild').Plugin}
 */
export const bypassBarrels = (barrels) => ({
  name: 'bypass-barrels',
  setup({ onLoad, onResolve }) {
    onLoad({ filter: barrels }, async ({ path: file }) => ({
      contents: (await readFile(file, 'utf8')).replace(LIST, (list) => `export * from "${LISTED}${encodeURIComponent(list)}"`),
      loader: path.extname(file) === '.ts' ? 'ts' : 'js',
    }))
    onResolve({ filter: new RegExp(`^${LISTED}`) }, ({ path: list, resolveDir }) => ({
      path: path.join(resolveDir, list),
      namespace: 'barrel',
      sideEffects: false,
      pluginData: { contents: decodeURIComponent(list.slice(LISTED.length)), loader: 'ts', resolveDir },
    }))
    onLoad({ filter: /./, namespace: 'barrel' }, ({ pluginData }) => pluginData)
  },
})
