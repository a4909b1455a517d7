import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/** @typedef {Pick<import('../../engine/core').Graph, 'nodes' | 'wires'>} Graph */

/**
 * Counts, for each brick, the graphs in which another brick is wired after it. All triggers share the row `trigger`. Wires are followed
 * through an agreement, because the editor adds that by itself.
 * @param {readonly Graph[]} graphs
 * @param {readonly Pick<import('../../bricks/kit').Brick, 'id' | 'kind'>[]} bricks
 */
export function countNextBricks(graphs, bricks) {
  const kinds = new Map(bricks.map(({ id, kind }) => [id, kind]))
  /** @type {Record<string, Record<string, number>>} */
  const counts = {}
  for (const { nodes, wires } of graphs) {
    const brickOf = new Map(nodes.map(({ id, brick }) => [id, brick]))
    /** @type {(id: string) => string[]} */
    const bricksAfter = (id) =>
      wires
        .filter(({ from }) => from.node === id)
        .flatMap(({ to }) => {
          const brick = brickOf.get(to.node) ?? ''
          return kinds.get(brick) === 'agree' ? bricksAfter(to.node) : [brick]
        })
    const pairs = nodes
      .filter(({ brick }) => kinds.has(brick))
      .flatMap(({ id, brick }) => {
        const row = kinds.get(brick) === 'trigger' ? 'trigger' : brick
        return bricksAfter(id).flatMap((next) => (kinds.has(next) ? [`${row} ${next}`] : []))
      })
    for (const pair of new Set(pairs)) {
      const [row = '', next = ''] = pair.split(' ')
      counts[row] = { ...counts[row], [next]: (counts[row]?.[next] ?? 0) + 1 }
    }
  }
  return counts
}

/**
 * The text of app/_editor/palette/next-bricks.gen.ts, from the templates and the bricks’ examples.
 * @param {string} root
 * @param {Parameters<typeof countNextBricks>[1]} bricks
 */
export function renderNextBricks(root, bricks) {
  const templates = readdirSync(path.join(root, 'public/templates')).filter((name) => name.endsWith('.json'))
  const files = [...templates.map((name) => `public/templates/${name}`), ...bricks.map(({ id }) => `bricks/${id}/example.json`)]
  const graphs = files.map((file) => JSON.parse(readFileSync(path.join(root, file), 'utf8')))
  const counts = countNextBricks(graphs, bricks)
  const rows = Object.keys(counts)
    .sort()
    .map((row) => `  "${row}": ${JSON.stringify(counts[row], Object.keys(counts[row] ?? {}).sort())},`)
  return [
    '// Written by "npm run generate" from the templates and the bricks’ examples. Do not edit.',
    '',
    '/** For each brick, the number of graphs in which another brick follows it. All triggers share the row `trigger`. */',
    'export const NEXT_BRICK_COUNTS: Readonly<Record<string, Readonly<Record<string, number>>>> = {',
    ...rows,
    '}',
    '',
  ].join('\n')
}
