import { formatCount, type Json, keysOf, truncate } from '../../../bricks/kit'
import type { CsvSource } from '../../../bricks/kit/confirmed/open-csv'
import { formatPath, stepsOf } from '../../../bricks/kit/confirmed/path'
import { find, type Location, textAt, textOf } from '../../../bricks/kit/confirmed/source'
import { isJsonObject } from '../../../bricks/kit/json/json-fields'
import type { SourceProposal } from '../../workflow/source'

/** How many rows or items are shown at each end, besides those with a mark of their own. */
const ENDS = { table: 6, list: 2, object: 15 }
const MAX_COLUMNS = 7
const MAX_MARKED = 20
const MAX_TREE_LINES = 40
const ROLE_MARKS = { include: 'counts', 'leave-out': 'left out', total: 'total', blank: 'no value' }

/** The marks of cells by their paths. `kept` are the places that stay visible in a long response, with all that contain them. */
interface Marks {
  at: Map<string, string>
  kept: Set<string>
}

const shorten = (text: string, length: number): string => (text.length > length ? `${truncate(text, length - 1)}…` : text)

/** Returns a response as the rows of a table for the terminal, with the value, its time and the roles of rows marked. */
export function formatResponse({ response, confirmed, rows, result }: SourceProposal): string[][] {
  if (!response) return []
  const steps = stepsOf(confirmed?.value.path ?? '$')
  const roles = rows.map(({ row, role }) => [formatPath(find(response.source, steps, row).location), ROLE_MARKS[role]] as const)
  const values = roles.length > 0 ? roles : (result?.valuePaths ?? []).map((path) => [path, 'value'] as const)
  const times = (result?.timePaths ?? []).map((path) => [path, 'time'] as const)
  const special = [...values.slice(0, 1), ...times.slice(0, 6), ...values.filter(([, mark]) => mark !== 'counts').slice(-MAX_MARKED)]
  const kept = special.flatMap(([path]) => stepsOf(path).map((_, at, all) => formatPath(all.slice(0, at + 1))))
  const marks = { at: new Map<string, string>([...times, ...values]), kept: new Set(kept) }
  return response.format === 'csv' ? formatTable(response.source, marks) : formatTree(response.source.tree, marks)
}

/** Maps the items at both ends and those that are kept, and replaces each run of others by `gap`. */
function abridge<Item>(
  items: readonly Item[],
  isShown: (item: Item, at: number) => boolean,
  show: (item: Item, at: number) => string[][],
  gap: (count: string) => string[],
): string[][] {
  let hidden = 0
  const flush = () => (hidden === 0 ? [] : [gap(formatCount(hidden))])
  const lines = items.flatMap((item, at) => {
    if (!isShown(item, at)) {
      hidden++
      return []
    }
    const before = flush()
    hidden = 0
    return [...before, ...show(item, at)]
  })
  return [...lines, ...flush()]
}

const isAtEnd = (at: number, count: number, ends: number): boolean => at < ends || at >= count - ends || count === 2 * ends + 1

function formatTable({ columns, records, tree }: CsvSource, { at: marks, kept }: Marks): string[][] {
  const marked = new Set([...kept].map((path) => stepsOf(path)[1]))
  const shown = [...columns.entries()].filter(([at, name]) => at < MAX_COLUMNS || marked.has(name))
  const more = shown.length < columns.length ? `… ${columns.length - shown.length} more columns` : ''
  const rows = abridge(
    records,
    (_, at) => isAtEnd(at, records.length, ENDS.table) || kept.has(formatPath([at])),
    ({ number }, index) => {
      const own = shown.map(([, name]) => marks.get(formatPath([index, name])))
      const cells = shown.map(([, name]) => textAt({ tree }, [index, name]) ?? '')
      const texts = cells.map((cell, at) => (own[at] ? `[${shorten(cell, 40)}]` : shorten(cell, 24)))
      return [[String(number), ...texts, own.some(Boolean) ? `← ${[...new Set(own.filter(Boolean))].join(', ')}` : '']]
    },
    (count) => ['…', `${count} more`],
  )
  return [['', ...shown.map(([, name]) => shorten(name, 40)), more], ...rows]
}

/** Each line has the path of a value, which `--value` and `--time` take. */
function formatTree(tree: Json, { at: marks, kept }: Marks): string[][] {
  let count = 0
  function visit(value: Json | undefined, location: Location): string[][] {
    const path = formatPath(location)
    const children = Array.isArray(value)
      ? [...value.entries()]
      : isJsonObject(value)
        ? keysOf(value).map((key) => [key, value[key]] as const)
        : []
    if (children.length === 0) {
      // In XML, a path to an element with attributes stands for its text.
      const mark = marks.get(path) ?? (location.at(-1) === '#text' ? marks.get(formatPath(location.slice(0, -1))) : undefined)
      count++
      return [
        [
          path,
          shorten(typeof value === 'string' ? JSON.stringify(value) : (textOf(value) ?? JSON.stringify(value)), 48),
          mark ? `← ${mark}` : '',
        ],
      ]
    }
    const ends = Array.isArray(value) ? ENDS.list : ENDS.object
    return abridge<readonly [string | number, Json | undefined]>(
      children,
      ([key], at) => kept.has(formatPath([...location, key])) || (count < MAX_TREE_LINES && isAtEnd(at, children.length, ends)),
      ([key, child]) => visit(child, [...location, key]),
      (hidden) => [path, `… ${hidden} more`],
    )
  }
  return visit(tree, [])
}
