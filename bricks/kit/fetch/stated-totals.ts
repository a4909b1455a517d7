import { decimalLiteral, type HttpRequest, type Json, keysOfPath } from '..'
import { isJsonObject, normalizeName } from '../json/json-fields'
import { formatLocation } from '../json/json-path-gaps'
import { parseQuery } from '../standards/url/query'
import { parseUrl } from '../standards/url/url'
import { type HttpFetchConfig, pageLimit } from './config'
import { type Field, fieldsOf, PAGE_COUNT } from './more-pages'
import { isSumOf, PAGING_OBJECT, totalInHeaders } from './page-signs'
import { itemsBefore, type Page, type PagedList, totalOf } from './pages'

/** A list after its last page, with its first request, all replies and the joined items. */
export interface JoinedList extends PagedList {
  first: HttpRequest
  replies: readonly Page[]
  items: Json[]
}

/** A place in the replies that seems to hold the number of items, and its value in each page. */
interface StatedTotal {
  place: string
  values: (number | undefined)[]
  /** Set if the number may be an amount, or count something else. */
  isDoubtful?: boolean
}

const NOUN = '(?:element|result|record|row|item|entry|entrie|hit|doc|document|object|matche|found|matched|filtered)s?'
/** Names that count items whatever their value is, such as `totalElements`, `record_count` and `numFound`. */
const ITEM_COUNT = new RegExp(
  `^(?:hydra|odata)?(?:(?:total|num|numberof|number|nb|filtered)${NOUN}(?:count)?|${NOUN}(?:count|total|filtered)|(?:total)?count|totalnum(?:ber)?)$`,
)
/** Names that count the items in some sources, and are an amount in others. */
const COUNT_OR_AMOUNT = /^total(?:size|available)?$/
/** Objects that describe the list itself. `account_info` and `summary` may describe something else. */
const LIST_METADATA = /^(?:0|total|meta(?:data)?|pag\w+|info|links|results?(?:info|set|metadata)|(?:response|search)(?:info\w*|meta\w*))$/
/** Servers cut lists at round numbers. */
const CAP_STEP = 50

const listKeys = ({ itemsPath }: HttpFetchConfig): Field['keys'] => [...(keysOfPath(itemsPath || '$') ?? [])]

/** Returns the normalized names of the objects around a field, other than those on the way to the list. */
const ownersOf = ({ keys }: Field, path: Field['keys']): string[] =>
  keys.slice(0, -1).flatMap((key, at) => (key === path[at] ? [] : [normalizeName(String(key))]))

/** Returns the fields beside the list, above it or in its metadata, and none from objects about something else. */
export function pagingFields(config: HttpFetchConfig, body: Json): Field[] {
  const path = listKeys(config)
  return fieldsOf(body).filter((field) =>
    ownersOf(field, path).every((name) => LIST_METADATA.test(name) || PAGING_OBJECT.test(name) || name === 'summary'),
  )
}

/** Returns a field’s value in each page, where it is a whole number. */
const valuesOf = ({ keys }: Field, fields: readonly Field[][]): StatedTotal['values'] =>
  fields.map((page) => {
    const text = decimalLiteral(page.find((field) => field.keys.join() === keys.join())?.value ?? null) ?? ''
    return /^\d{1,9}$/.test(text) ? Number(text) : undefined
  })

const isPageLength = (values: StatedTotal['values'], pages: PagedList['pages']): boolean =>
  pages.every(({ length }, at) => values[at] === length)

/** Finds the fields and headers that state the length of the list. “Total count path” overrides them. */
export function findTotals(config: HttpFetchConfig, list: JoinedList, fields: readonly Field[][]): StatedTotal[] {
  const { pages, replies, items } = list
  if (config.totalPath) return [{ place: `at ${config.totalPath}`, values: replies.map(({ body }) => totalOf(config, body)) }]
  const [first = []] = fields
  const path = listKeys(config)
  const listName = normalizeName(String(path.at(-1) ?? ''))
  const hasCurrency = first.some(({ name }) => name === 'currency')
  const totals = first.flatMap((field): StatedTotal[] => {
    const { keys, name } = field
    const isCount = ITEM_COUNT.test(name) || keys.slice(-3).join() === 'hits,total,value'
    const isNamedAfterList = name === `total${listName}` || name === `${listName}count`
    if (!isCount && !isNamedAfterList && !COUNT_OR_AMOUNT.test(name)) return []
    const values = valuesOf(field, fields)
    const [total] = values
    if (total === undefined || describesPages(field, values, list) || (!isCount && isAmount(values, list))) return []
    const owners = ownersOf(field, path)
    // A bare `total` far beyond what the pages can hold is more likely a value in money, unless the list ends at a server’s limit.
    const capacity = Math.max(items.length, (pages[0]?.length ?? 0) * pageLimit(config))
    const isLarge = total > 10 * capacity && items.length % CAP_STEP !== 0
    const mayBeAmount = !isCount && owners.length === 0 && (isLarge || hasCurrency || name === 'totalavailable')
    return [{ place: `at ${formatLocation(keys)}`, values, isDoubtful: mayBeAmount || !owners.every((owner) => LIST_METADATA.test(owner)) }]
  })
  const headers = replies.map(totalInHeaders)
  if (headers[0]) totals.push({ place: `in its ${headers[0].name} header`, values: headers.map((header) => header?.total) })
  return totals.map((total) => ({ ...total, values: total.values.map((value) => value && Math.max(0, value - itemsBefore(config))) }))
}

/** Whether a field is the length of its page, the page size or the number of pages. */
function describesPages({ name }: Field, values: StatedTotal['values'], { first, pages, items }: JoinedList): boolean {
  const [total] = values
  const filled = pages.filter(({ length }) => length > 0).length
  if (name.includes('total')) return name === 'total' && total === filled && total !== items.length
  const isRequested = parseQuery(parseUrl(first.url).search).some(([key, value]) => normalizeName(key) === name && value === String(total))
  return isRequested || isPageLength(values, pages) || (total !== items.length && (total === filled || total === pages[0]?.length))
}

/** Whether the values are the sum of the items’ amounts, in the whole list or in each page. */
function isAmount(values: StatedTotal['values'], { pages, items }: JoinedList): boolean {
  if (values[0] === items.length || items.length === 0) return false
  const isSum = (of: Json[], sum = -1) => isSumOf(of.map(amountsOf), sum)
  return isSum(items, values[0]) || pages.every((page, at) => page.length === 0 || isSum(page, values[at]))
}

/** Keeps an item’s amounts, also nested ones such as `balance.amount`. Ids and addresses could add up to the total by chance. */
function amountsOf(item: Json): Json {
  if (!isJsonObject(item)) return item
  const amounts = fieldsOf(item).filter(
    ({ name, value }) => !/(?:id|index|rank|number)$/.test(name.replace(/paid$/, '')) && /^-?[\d.]+$/.test(decimalLiteral(value) ?? ''),
  )
  return Object.fromEntries(amounts.map(({ keys, value }) => [keys.join('.'), value]))
}

/** Finds the field that states the number of pages. */
export function findPageCount(pages: PagedList['pages'], fields: readonly Field[][]): (Field & { count: number }) | undefined {
  const [first = []] = fields
  // A bare `pages` may be the length of a document.
  const isBare = ({ name, keys }: Field) => name === 'pages' && keys.length === 1 && !first.some((other) => /page$/.test(other.name))
  for (const field of first.filter((each) => PAGE_COUNT.test(each.name) && !isBare(each))) {
    const values = valuesOf(field, fields)
    const [count] = values
    if (count !== undefined && !(field.name === 'pagecount' && isPageLength(values, pages))) return { ...field, count }
  }
  return undefined
}
