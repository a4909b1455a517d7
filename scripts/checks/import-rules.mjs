// Checks the import rules of .dependency-cruiser.cjs, and that there are no cycles between files or folders.
// It also fails when too few modules were seen: a dependency-cruiser that cannot parse TypeScript reports no violations.
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { findFileCycles, findFolderCycles } from './import-cycles.mjs'

const MODULE_FLOOR = 300
/** The subfolders of each of these may not import each other in a cycle. */
const ACYCLIC_FOLDERS = ['engine/runtime', 'app', 'app/_server']
const CHECKED_PATHS = [
  'bricks',
  'engine',
  'app',
  'e2e',
  'scripts/build',
  'proxy.ts',
  'instrumentation.ts',
  'next.config.ts',
  'playwright.config.ts',
  'prisma.config.ts',
  'vitest.config.ts',
]

/**
 * Returns the violations of the import rules.
 * @param {string} root the checkout @param {string[]} paths the files and folders to check @param {number} floor the minimum number of
 * modules
 * @returns {string[]} one line per violation
 */
export function findFaults(root, paths = CHECKED_PATHS, floor = MODULE_FLOOR) {
  const cruiser = path.resolve(import.meta.dirname, '../../node_modules/dependency-cruiser/bin/dependency-cruise.mjs')
  const config = path.resolve(import.meta.dirname, '../../.dependency-cruiser.cjs')
  const args = [cruiser, '--config', config, '--output-type', 'json', ...paths]
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 })
  if (!stdout.startsWith('{')) return [`dependency-cruiser failed: ${stderr.trim() || stdout.slice(0, 500)}`]
  const { summary, modules } = JSON.parse(stdout)
  const own = modules.filter((/** @type {{ source: string }} */ { source }) => /^(bricks|engine|app|e2e)\//.test(source)).length
  const faults = summary.violations.map(
    (/** @type {{ rule: { name: string }, from: string, to: string }} */ { rule, from, to }) => `${rule.name}: ${from} → ${to}`,
  )
  faults.push(...findFileCycles(modules), ...ACYCLIC_FOLDERS.flatMap((parent) => findFolderCycles(modules, parent)))
  if (own < floor) faults.push(`Only ${own} modules were seen, fewer than ${floor}: the rules were not really checked.`)
  return faults
}

if (process.argv[1] === import.meta.filename) {
  const faults = findFaults(path.resolve(import.meta.dirname, '../..'))
  for (const fault of faults) console.error(fault)
  process.exitCode = faults.length === 0 ? 0 : 1
}
