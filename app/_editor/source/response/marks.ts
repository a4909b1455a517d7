import { Fault, type Json } from '@/bricks/kit'
import { formatPath, parsePath, ROW } from '@/bricks/kit/confirmed/path'
import { find, type Location, type Row, type Source } from '@/bricks/kit/confirmed/source'
import { isJsonObject } from '@/bricks/kit/json/json-fields'
import type { SourceProposal } from '@/engine/workflow/source'

/** What a field is used for. */
export type Mark = 'value' | 'second' | 'time' | 'when' | 'where' | 'check' | 'total'

export type RowRole = SourceProposal['rows'][number]

/** What is highlighted in a response. Fields are identified by {@link pathIn}. */
export interface Marks {
  fields: ReadonlyMap<string, Mark>
  /** The paths that lead to the first marks of each kind. They are shown even where a list is cut short. */
  leading: ReadonlySet<string>
  /** The list whose rows are all read, and the role of each row by its key. */
  rowsPath: string | undefined
  roles: ReadonlyMap<string | number, RowRole>
}

const MAX_LEADING = 5

/** Returns the field or item of a value. */
export const childOf = (value: Json | undefined, key: string | number): Json | undefined =>
  Array.isArray(value) ? value[Number(key)] : isJsonObject(value) && Object.hasOwn(value, key) ? value[key] : undefined

/** Returns the one path of a place. In XML, a single element may also be addressed as a list of one, and its text as `#text`. */
export function pathIn({ tree, isXml }: Source, location: Location): string {
  if (!isXml) return formatPath(location)
  let value: Json | undefined = tree
  return formatPath(
    location.filter((key) => {
      if (key === '#text' || (typeof key === 'number' && !Array.isArray(value))) return false
      value = childOf(value, key)
      return true
    }),
  )
}

/** Returns where a path leads, or undefined if it leads nowhere. */
export function locate(source: Source, path: string, row?: Row): Location | undefined {
  try {
    const { value, location } = find(source, parsePath(path) ?? [], row)
    return value === undefined ? undefined : location
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

const asLocation = (path: string): Location =>
  (parsePath(path) ?? []).filter((step) => typeof step === 'string' || typeof step === 'number')

/** Finds the fields that a proposal reads. */
export function marksOf(source: Source, { confirmed, result, rows }: Pick<SourceProposal, 'confirmed' | 'result' | 'rows'>): Marks {
  const fields = new Map<string, Mark>()
  const leading = new Set<string>()
  const lead = (location: Location) => {
    for (const at of location.keys()) leading.add(pathIn(source, location.slice(0, at + 1)))
  }
  const steps = parsePath(confirmed?.value.path ?? '$') ?? []
  const rowAt = steps.indexOf(ROW)
  const list = rowAt < 0 ? undefined : locate(source, formatPath(steps.slice(0, rowAt)))
  const key = rows[0]?.row.key ?? asLocation(result?.valuePaths[0] ?? '$')[rowAt]
  const items = list?.reduce(childOf, source.tree)
  const row = list && key !== undefined ? { key, count: Array.isArray(items) ? items.length : 1 } : undefined
  function mark(kind: Mark, paths: readonly string[]) {
    for (const [at, path] of paths.entries()) {
      fields.set(source.isXml ? pathIn(source, asLocation(path)) : path, kind)
      if (at < MAX_LEADING) lead(asLocation(path))
    }
  }
  const located = (paths: readonly string[], inRow = row) =>
    paths.flatMap((path) => {
      const location = locate(source, path, inRow)
      return location ? [formatPath(location)] : []
    })
  if (confirmed) {
    const { checks = {}, when = {}, rows: rule, value } = confirmed
    mark('check', located(Object.keys(checks)))
    mark('where', located(Object.keys(rule?.where ?? {})))
    mark('when', located(Object.keys(when)))
    const totalRow = rows.find(({ role }) => role === 'total')?.row
    if (rule?.total) mark('total', 'path' in rule.total ? located([rule.total.path]) : located([value.path], totalRow))
    mark('time', result?.timePaths ?? [])
    mark('value', result?.valuePaths ?? located([value.path]))
  }
  for (const { row: other } of rows.filter(({ role }) => role !== 'include').slice(0, 50)) lead([...(list ?? []), other.key])
  return { fields, leading, rowsPath: list && pathIn(source, list), roles: new Map(rows.map((each) => [each.row.key, each])) }
}

/** Returns marks that also lead to some more paths. */
export function withLeading(marks: Marks, paths: Iterable<string>): Marks {
  const locations = [...paths].slice(0, 50).map(asLocation)
  const prefixes = locations.flatMap((location) => location.map((_, at) => formatPath(location.slice(0, at + 1))))
  return { ...marks, leading: new Set([...marks.leading, ...prefixes]) }
}
