// Writes the Unicode tables of the bricks, from a Node.js with Unicode 15.1 (22.12) and one with 17.0 (24.16). The tables are part of the
// results of bricks, so this only serves to reproduce them.
// Usage: node scripts/standards/write-unicode.mjs OLDER_NODE PINNED_NODE
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'

/** Runs in each of the two programs. */
function readTables() {
  const all = Array.from({ length: 0x34000 }, (_, point) => String.fromCodePoint(point))
  /** @param {string} name */
  function gapsOf(name) {
    const pattern = new RegExp(`\\p{${name}}`, 'u')
    const inside = all.map((char) => pattern.test(char))
    const edges = inside.flatMap((is, at) => (is === (inside[at - 1] ?? false) ? [] : [at]))
    return edges.map((edge, at) => (edge - (edges[at - 1] ?? 0)).toString(36)).join(' ')
  }
  return {
    version: process.versions.unicode,
    classes: Object.fromEntries(['L', 'Lu', 'Ll', 'N', 'Sc'].map((name) => [name, gapsOf(name)])),
    assigned: gapsOf('Assigned'),
    pairs: all.flatMap((char) => (char.toLowerCase() === char ? [] : [char + char.toLowerCase()])),
    composed: all.flatMap((char) => (char.normalize('NFD') === char ? [] : [char + char.normalize('NFD')])),
  }
}

/** @type {ReturnType<typeof readTables>[]} */
const [older, pinned] = process.argv
  .slice(2)
  .map((node) => JSON.parse(execFileSync(node, ['-p', `JSON.stringify((${readTables})())`], { encoding: 'utf8' })))
if (older?.version !== '15.1' || pinned?.version !== '17.0') throw new Error('Name a Node.js with Unicode 15.1, and one with 17.0.')
/** @param {'pairs' | 'composed'} table */
const added = (table) => {
  const known = new Set(older[table])
  return JSON.stringify(pinned[table].filter((entry) => !known.has(entry)).join(' '))
}
writeFileSync(
  'bricks/kit/standards/unicode/tables.gen.ts',
  `// Written by scripts/standards/write-unicode.mjs from the Unicode Character Database (© Unicode, Inc., Unicode-3.0 licence). Do not edit.
export const CLASSES_17: Readonly<Record<string, string>> = ${JSON.stringify(pinned.classes)}
export const ASSIGNED_15 = '${older.assigned}'
export const CASE_PAIRS_SINCE_15 = ${added('pairs')}
export const DECOMPOSITIONS_SINCE_15 = ${added('composed')}
`,
)
