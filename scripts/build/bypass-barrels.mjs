import { readFile } from 'node:fs/promises'
import path from 'node:path'

const LIST = /^export \{[^}]+\} from '[^']+'/gm
const LISTED = 'listed:'

/**
 * Lets a program that takes one name from a door, a module that hands on what others define, load the file behind that name and not all the
 * others. In chunks esbuild does so where a door says `export *`, but not where it lists names; so each of its lists gets a module of its own.
 * @param {RegExp} doors their files @returns {import('esbuild').Plugin}
 */
export const bypassBarrels = (doors) => ({
  name: 'see-through-doors',
  setup({ onLoad, onResolve }) {
    onLoad({ filter: doors }, async ({ path: file }) => ({
      contents: (await readFile(file, 'utf8')).replace(LIST, (list) => `export * from "${LISTED}${encodeURIComponent(list)}"`),
      loader: path.extname(file) === '.ts' ? 'ts' : 'js',
    }))
    onResolve({ filter: new RegExp(`^${LISTED}`) }, ({ path: list, resolveDir }) => ({
      path: path.join(resolveDir, list),
      namespace: 'door',
      sideEffects: false,
      pluginData: { contents: decodeURIComponent(list.slice(LISTED.length)), loader: 'ts', resolveDir },
    }))
    onLoad({ filter: /./, namespace: 'door' }, ({ pluginData }) => pluginData)
  },
})
