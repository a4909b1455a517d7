import { decimalLiteral, type HttpReply, type HttpRequest, type Json, type SettingsFix } from '..'
import { isJsonObject, normalizeName } from '../json/json-fields'
import { formatLocation } from '../json/json-path-gaps'
import { parseQuery } from '../standards/url/query'
import { parseUrl } from '../standards/url/url'
import { saysIncomplete } from '../tables/incomplete'
import { nextLinkInHeader } from './next-page'
import { countsItems } from './page-settings'
import {
  countsList,
  findCapEvidence,
  findHeaderEvidence,
  isBesideItems,
  looksLikeItems,
  type ReplyList,
  totalInHeaders,
} from './page-signs'

/** A field of a reply outside its lists. `name` is normalized. */
export interface Field {
  keys: (string | number)[]
  name: string
  value: Json
}

/** The evidence that a reply is only one page, and the settings that read all pages if they can be derived. */
export interface MorePages {
  evidence: string
  settings?: SettingsFix['settings']
}

/** The cursors that say that no page follows. `LTE=` is −1 in Base64. */
const END_CURSORS = ['', '0', '-1', 'LTE=']
const MORE_FLAG =
  /^(?:hasmore(?:pages|results|items|data)?|hasnext(?:page)?|more(?:results|available)?|(?:is)?truncated|incompleteresults|exceededtransferlimit)$/
const LAST_FLAG = /^(?:islast(?:page)?|last|lastpage)$/
const NEXT =
  /^(?:(?:odata)?next(?:page|records)?(?:url|uri|link|href|cursor|token|key|marker|offset|params)?|continuation(?:token)?|pagekey|cursor|lastevaluatedkey)$/
const TOTAL = /^(?:total(?:count|items|results|records|elements|entries|size|hits|rows)?|numfound|odatacount)$/
export const PAGE_COUNT = /^(?:totalpages|pagecount|numpages|nbpages|lastpage|pages)$/
const PAGE_SIZE = /^(?:limit|perpage|pagesize|size|count|first|last|top|rows|maxresults|paginationlimit)$/
/** The request field that carries a cursor, by the cursor's name in the reply. */
const CURSOR_PARAMS: Readonly<Record<string, string>> = { nextkey: 'pagination.key', after: 'after', endcursor: 'variables.after' }
const MAX_DEPTH = 5

/** Lists the fields of a reply outside its lists. */
export function fieldsOf(json: Json | undefined, keys: Field['keys'] = []): Field[] {
  // Some sources, such as the World Bank, reply with a pair of metadata and items.
  if (Array.isArray(json) && keys.length === 0 && json.length === 2 && isJsonObject(json[0]) && Array.isArray(json[1]))
    return [...fieldsOf(json[0], [0]), { keys: [1], name: 'items', value: json[1] }]
  if (!isJsonObject(json) || keys.length >= MAX_DEPTH) return []
  return Object.entries(json).flatMap(([key, value]) => [
    { keys: [...keys, key], name: normalizeName(key), value },
    ...fieldsOf(value, [...keys, key]),
  ])
}

const textOf = ({ value }: Field): string => decimalLiteral(value) ?? ''
const describe = (field: Field): string =>
  `${formatLocation(field.keys)} is ${field.value === true || field.value === false ? field.value : textOf(field).slice(0, 60) || 'set'}`
const indicatesMorePages = ({ name, value }: Field): boolean =>
  (MORE_FLAG.test(name) && (value === true || value === 'true')) || (LAST_FLAG.test(name) && value === false)

/** Describes the flag, such as `has_more: true`, with which a reply announces another page. */
export function findMoreFlag(body: Json): string | undefined {
  const flag = fieldsOf(body).find(indicatesMorePages)
  return flag && describe(flag)
}

/** Describes a field beside or above a list of records that may say that the list is incomplete, such as `done: false`. */
export function findIncompleteSign(body: Json | undefined): string | undefined {
  const fields = fieldsOf(body)
  const lists = fields.filter(({ value }) => Array.isArray(value) && isJsonObject(value[0]))
  const sign = fields
    .filter(({ name, value }) => (typeof value === 'string' || typeof value === 'boolean') && saysIncomplete(name, String(value)))
    .slice(0, 10)
    .find(({ keys }) => lists.some((list) => keys.slice(0, -1).every((key, at) => key === list.keys[at])))
  return sign && describe(sign)
}

/** Detects a reply that holds only part of a list. `body` is undefined for a reply that is read as text. */
export function findMorePages(request: HttpRequest, reply: HttpReply, body: Json | undefined): MorePages | undefined {
  const fields = fieldsOf(body)
  const lists = (fields.length > 0 ? fields : [{ keys: [], value: body }]).flatMap(({ keys, value }) =>
    Array.isArray(value) ? [{ keys, items: value }] : [],
  )
  const [list] = lists.toSorted((a, b) => b.items.length - a.items.length)
  const query = parseQuery(parseUrl(request.url).search)
  // A request for a single item, such as the newest, is not meant to return the whole list.
  const asksForOne =
    query.some(([name, value]) => PAGE_SIZE.test(normalizeName(name)) && /^[01]$/.test(value)) ||
    /"(?:limit|first|last)"\s*:\s*1\s*[,}]|\b(?:first|last):\s*1\b/.test(request.body ?? '')
  if (asksForOne && (list?.items.length ?? 0) <= 1) return undefined
  const flag = fields.find(indicatesMorePages)
  const hasLink = Boolean(nextLinkInHeader(reply.headers.link))
  const linkEvidence = 'its Link header names a next page'
  if (!list)
    return hasLink && body === undefined
      ? { evidence: linkEvidence }
      : flag && /^has/.test(flag.name)
        ? { evidence: describe(flag) }
        : undefined
  const base = { itemsPath: formatLocation(list.keys), pagedBody: 'reply' }
  if (hasLink) return { evidence: linkEvidence, settings: { ...base, pages: 'header', noNext: 'whole' } }
  // Many sources send a cursor on the last page too, beside a flag that says it is the last.
  if (
    !flag &&
    fields.some(({ name, value }) => (/^has(?:more|next)/.test(name) && value === false) || (LAST_FLAG.test(name) && value === true))
  )
    return undefined
  const next = list.items.length > 0 || flag ? fields.find((field) => namesNextPage(field, flag !== undefined, list)) : undefined
  const count = lists.reduce((sum, { items }) => sum + items.length, 0)
  const total = fields.find(
    (field) =>
      isTotal(field, fields, list) &&
      /^\d{1,9}$/.test(textOf(field)) &&
      Number(textOf(field)) > count &&
      countsList(field.keys, Number(textOf(field)), list),
  )
  const page = Number(fields.filter(({ name }) => /^(?:page|currentpage|pagenumber)$/.test(name)).map(textOf)[0] ?? Number.NaN)
  const pageCount = fields.find(
    (field) =>
      PAGE_COUNT.test(field.name) &&
      Number(textOf(field)) > (Number.isNaN(page) ? (field.name === 'pages' ? Infinity : 1) : Math.max(1, page)),
  )
  const evidenceField = flag ?? next ?? total ?? pageCount
  const isCounted =
    totalInHeaders(reply) !== undefined || fields.some(({ name }) => TOTAL.test(name) || PAGE_COUNT.test(name) || NEXT.test(name))
  const requested = Number(query.find(([name]) => PAGE_SIZE.test(normalizeName(name)))?.[1])
  const evidence = evidenceField
    ? `${describe(evidenceField)}${evidenceField === total ? `, and the reply holds ${list.items.length} items` : ''}`
    : (findHeaderEvidence(reply, count) ?? (isCounted ? undefined : findCapEvidence(requested, list.items.length)))
  if (evidence === undefined) return undefined
  const pageIn = request.body === undefined ? 'query' : 'body'
  if (next && isJsonObject(next.value)) return { evidence }
  if (next && /^(?:https?:\/\/|[/?])/.test(textOf(next)))
    return { evidence, settings: { ...base, pages: 'link', nextPath: formatLocation(next.keys), noNext: 'whole' } }
  if (next)
    return {
      evidence,
      settings: { ...base, pages: 'cursor', nextPath: formatLocation(next.keys), pageParam: cursorParam(next), pageIn, noNext: 'whole' },
    }
  const offset = [...query.map(([name]) => name), ...fields.map(({ keys }) => String(keys.at(-1)))].find(countsItems)
  const counted: SettingsFix['settings'] = offset
    ? { pages: 'offset', pageParam: offset }
    : { pages: 'number', pageParam: 'page', firstPage: page === 0 || fields.some(isPageZero) ? 0 : 1 }
  return { evidence, settings: { ...base, ...counted, pageIn, ...(total ? { totalPath: formatLocation(total.keys) } : {}) } }
}

/** Spring Data has the page’s index at `number`. */
const isPageZero = ({ name, value }: Field): boolean => /^(?:number|pageindex|pageno)$/.test(name) && value === 0

/** `count` is the length of the whole list only beside paging fields or the items. Elasticsearch has that length at `total.value`. */
const isTotal = ({ keys, name }: Field, fields: readonly Field[], list: ReplyList): boolean =>
  TOTAL.test(name) ||
  (name === 'value' && keys.slice(-3, -1).join() === 'hits,total') ||
  (name === 'count' && (isBesideItems(keys, list) || fields.some((other) => /^(?:offset|limit|page|perpage|pagesize)$/.test(other.name))))

function namesNextPage(field: Field, isFlagged: boolean, list: ReplyList): boolean {
  const { keys, name, value } = field
  const parent = normalizeName(String(keys.at(-2) ?? ''))
  if (isJsonObject(value)) return /^(?:nextpageparams|lastevaluatedkey)$/.test(name) && Object.keys(value).length > 0
  const text = textOf(field)
  // A date at `next` is the time of the next update.
  if (END_CURSORS.includes(text) || (name === 'next' && /^\d{4}-\d\d-\d\d|^\d{10,13}$/.test(text))) return false
  // Beside a list of plain values, `next` may be anything, such as the next epoch.
  if (name === 'next' && !isFlagged && !looksLikeItems(list) && !/^(?:https?:|[/?])/.test(text)) return false
  if (parent === 'next') return /^(?:href|url|link|after)$/.test(name)
  if (name === 'offset') return typeof value === 'string' && !/^\d+$/.test(text)
  return NEXT.test(name) || (name === 'after' && (isFlagged || parent === 'data')) || (name === 'endcursor' && isFlagged)
}

/** Most sources take `next_page_token` back as `page_token`, and `nextCursor` as `cursor`. */
function cursorParam({ keys, name, value }: Field): string {
  const key = String(keys.at(-1))
  if (name === 'next') return typeof value === 'number' ? 'page' : 'next'
  if (name === 'nextpagecursor') return 'cursor'
  if (name === 'nexttoken') return key
  return CURSOR_PARAMS[name] ?? key.replace(/^next[_-]?(.)/i, (_, first: string) => first.toLowerCase())
}
