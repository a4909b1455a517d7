import { Fault, type Json, withoutSecrets, writeJson } from '../kit'
import { findTotalMismatch, IGNORE_TOTAL, joinPages } from '../kit/http/join-pages'
import { isJsonObject, type JsonObject, withValueAt } from '../kit/json/json-fields'
import { formatLocation } from '../kit/json/json-path-gaps'
import type { GraphqlConfig } from './config'
import { findFields, integerArgument, type QueryField, withArgument } from './field-arguments'
import { findPartialLists, type PartialList } from './partial-lists'

const ITEM_KEYS = ['nodes', 'edges', 'items']

type RunQuery = (query: string, variables: JsonObject) => Promise<Json>

/** Runs the query, and refuses a list that is cut off or reads its other pages. @throws {Fault} `graphql_partial_list`. */
export async function readAllPages(
  config: GraphqlConfig,
  variables: JsonObject,
  explain: (reason: string) => void,
  runQuery: RunQuery,
): Promise<Json> {
  const readsAll = config.partialList === 'all'
  const query = readsAll && !config.query.includes('endCursor') ? config.query.replace(/\bpageInfo\s*\{/g, '$& endCursor ') : config.query
  let data = await runQuery(query, {})
  if (config.partialList === 'accept') return data
  let pages = 1
  for (const first of findPartialLists(data, query, variables)) {
    const [field, ...others] = findFields(query, String(first.keys.at(-1)))
    // The nodes of a connection take no offset, so they can be paged only through its `pageInfo`.
    const hasNext = Array.isArray(first.value)
      ? first.keys.length === 1 || !/^(?:nodes|edges)$/.test(String(first.keys.at(-1)))
      : 'pageInfo' in first.value
    const isPageable = others.length === 0 && first.keys.every((key) => typeof key === 'string') && hasNext
    if (!readsAll || !field || !isPageable) throw partialList(first, isPageable && !readsAll)
    const offsetName = /\blimit\s*:/.test(field.args) ? 'offset' : 'skip'
    const skipped = integerArgument(query, field, offsetName, variables) ?? 0
    const values: Json[] = [first.value]
    for (let last: PartialList | undefined = first; last; pages++) {
      if (pages >= config.maxPages)
        throw incompleteListFault(first, `does not end within ${pages} pages`, 'Raise “Max pages”, or request larger pages.')
      const next = Array.isArray(first.value)
        ? withArgument(query, field, offsetName, skipped + values.flat().length)
        : withArgument(query, field, 'after', cursorOf(last))
      const page = await runQuery(next.query, next.variables)
      const value = first.keys.reduce<Json | undefined>((at, key) => (isJsonObject(at) ? at[key] : undefined), page) ?? null
      if (value === null || writeJson(value) === writeJson(last.value))
        throw incompleteListFault(first, `has a missing or repeated page ${pages + 1}`, 'Check how the endpoint paginates this field.')
      values.push(value)
      const partial = findPartialLists(page, query, variables)
      const nested = partial.find(({ keys }) => keys.some((key) => typeof key === 'number'))
      if (nested) throw partialList(nested, false)
      last = partial.find(({ keys }) => keys.join() === first.keys.join())
    }
    const itemKeys = itemKeysOf(values)
    const whole = join(values, (lists, keys) =>
      keys.length === 0 || itemKeys.includes(keys.join())
        ? joinPages(lists, config, { code: 'graphql_partial_list', explain })
        : lists.flat(),
    )
    const startsLater = skipped > 0 || startsAtCursor(field, variables)
    if (config.statedTotal !== 'ignore') checkTotalCount(first, values, whole, !startsLater)
    data = withValueAt(data, first.keys, whole)
  }
  return data
}

/** Returns the fields of a connection that hold its items. Other lists, such as facets, are the same on every page. */
function itemKeysOf(values: Json[]): string[] {
  const lists = Object.entries(isJsonObject(values[0]) ? values[0] : {}).flatMap(([key, value]) => (Array.isArray(value) ? [key] : []))
  const named = lists.filter((key) => ITEM_KEYS.includes(key))
  const changing = lists.filter((key) => new Set(fieldOfEach(values, key).map((list) => writeJson(list))).size > 1)
  return [named, changing].find(({ length }) => length > 0) ?? lists
}

/** Joins the pages of a list, or each list in the pages of a connection. Other fields come from the last page. */
function join(values: Json[], joinLists: (lists: Json[][], keys: string[]) => Json[], keys: string[] = []): Json {
  const last = values.at(-1) ?? null
  if (Array.isArray(last))
    return joinLists(
      values.filter((value) => Array.isArray(value)),
      keys,
    )
  if (!isJsonObject(last)) return last
  return Object.fromEntries(Object.keys(last).map((key) => [key, join(fieldOfEach(values, key), joinLists, [...keys, key])]))
}

const fieldOfEach = (values: Json[], key: string): Json[] => values.map((value) => (isJsonObject(value) ? (value[key] ?? null) : null))

/** Whether the query itself starts behind a cursor, so that it does not ask for the whole list. */
function startsAtCursor({ args }: QueryField, variables: JsonObject): boolean {
  const [, literal, variable = ''] = /\b(?:after|before)\s*:\s*(?:(~{3})|\$(\w+))/.exec(args) ?? []
  return Boolean(literal ?? variables[variable])
}

/** Compares the items of a connection with the `totalCount` of its pages. @throws {Fault} `graphql_partial_list`. */
function checkTotalCount({ keys }: PartialList, values: Json[], whole: Json, isWhole: boolean): void {
  if (!isJsonObject(whole)) return
  const [key = ''] = itemKeysOf(values)
  const items = whole[key]
  if (!Array.isArray(items)) return
  const pages = fieldOfEach(values, key).map((page) => (Array.isArray(page) ? page : []))
  const totals = fieldOfEach(values, 'totalCount').map((total) => (typeof total === 'number' && total > 0 ? total : undefined))
  const mismatch = findTotalMismatch(totals, { pages, count: items.length, isIndexed: false, isWhole })
  if (mismatch === undefined) return
  throw new Fault('graphql_partial_list', `The totalCount of ${formatLocation(keys)} ${mismatch}.`, {
    remedy: 'If the list changed while it was read, the next run may succeed. If the total is an estimate, set “Total in the response”.',
    retry: true,
    fixes: [IGNORE_TOTAL],
  })
}

function cursorOf(list: PartialList): string {
  const info = Array.isArray(list.value) ? undefined : list.value.pageInfo
  const cursor = isJsonObject(info) ? info.endCursor : undefined
  if (typeof cursor !== 'string')
    throw incompleteListFault(list, 'has no pageInfo.endCursor', 'Select endCursor in the pageInfo of this field.')
  withoutSecrets('variables', cursor)
  return cursor
}

const incompleteListFault = ({ keys }: PartialList, problem: string, remedy: string): Fault =>
  new Fault('graphql_partial_list', `The list at ${formatLocation(keys)} ${problem}.`, { remedy })

const partialList = ({ keys, evidence }: PartialList, isPageable: boolean): Fault =>
  new Fault('graphql_partial_list', `The reply may hold only part of a list: ${formatLocation(keys)} ${evidence}.`, {
    remedy: `${isPageable ? 'Read all pages, or raise' : 'Raise'} the limit in the query. If the first page is all you need, choose that in “If a list has more pages”.`,
    fixes: [
      ...(isPageable ? [{ title: 'Read all pages', settings: { partialList: 'all' } }] : []),
      { title: 'Use the first page only', settings: { partialList: 'accept' } },
    ],
  })
