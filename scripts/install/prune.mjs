import { readdirSync, rmSync } from 'node:fs'
import path from 'node:path'

const SOURCE_MAP = /\.[cm]?[jt]s\.map$/
/** Deleting a file directly in a package's folder changes that folder's time, after which npm distrusts its index of node_modules. */
const IN_PACKAGE_ROOT = /(^|\/node_modules\/)(@[^/]+\/[^/]+|[^@/][^/]*)\/[^/]+$/
/** Prisma ships a query compiler for each database, in two builds and up to three encodings. */
const OTHER_DATABASE = /^(prisma\/build|@prisma\/client\/runtime)\/query_compiler_\w+\.(cockroachdb|mysql|sqlite|sqlserver)\./

/**
 * Whether nothing in this project reads a file of a dependency.
 * @param {string} file relative to node_modules, with forward slashes
 */
function isUnused(file) {
  if (OTHER_DATABASE.test(file)) return true
  if (!SOURCE_MAP.test(file) || IN_PACKAGE_ROOT.test(file)) return false
  // Next.js reads its own source maps for the stack traces of `npm run dev`, but never loads its builds for React's experimental channel.
  return !file.startsWith('next/') || file.includes('-experimental.runtime.')
}

/**
 * Deletes the unused files of the installed dependencies. Symbolic links are not followed.
 * @param {string} root the clone
 */
export function pruneNodeModules(root) {
  const modules = path.join(root, 'node_modules')
  /** @param {string} folder empty, or ending in a slash */
  function prune(folder) {
    for (const entry of readdirSync(path.join(modules, folder), { withFileTypes: true })) {
      const file = folder + entry.name
      if (entry.isDirectory()) prune(`${file}/`)
      else if (isUnused(file)) rmSync(path.join(modules, file), { force: true })
    }
  }
  prune('')
}
