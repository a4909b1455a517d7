import { decimalLiteral, type HttpReply, type Json } from '..'
import { NEXT_PAGE_HEADERS, TOTAL_HEADERS } from '../http/paging-headers'
import { isJsonObject, normalizeName } from '../json/json-fields'

/** A list in a reply, and the keys that lead to it. */
export interface ReplyList {
  keys: (string | number)[]
  items: Json[]
}

const ITEMS_NAME = /^(?:data|items|results?|records|rows|list|entries|hits|values?)$/
export const PAGING_OBJECT = /meta|pag(?:e|ing|ination)|info|links/
/** The page sizes at which servers most often cap a larger `limit`. */
const COMMON_CAPS = [100, 1000]

/** Returns the header that states the length of the whole list, and that length. */
export function totalInHeaders({ headers }: Pick<HttpReply, 'headers'>): { name: string; total: number } | undefined {
  for (const name of TOTAL_HEADERS) {
    const [, total] = /^(?:(?!bytes)[^/]*\/)?\s*(\d{1,9})\s*$/.exec(headers[name] ?? '') ?? []
    if (total !== undefined) return { name, total: Number(total) }
  }
  return undefined
}

/** Describes the header, other than Link, which shows that the list has more than `count` items. */
export function findHeaderEvidence(reply: HttpReply, count: number): string | undefined {
  const headerTotal = totalInHeaders(reply)
  if (headerTotal && headerTotal.total > count)
    return `its ${headerTotal.name} header counts ${headerTotal.total} items, and the reply holds ${count}`
  const next = NEXT_PAGE_HEADERS.find((name) => !/^(?:|0|null)$/.test(reply.headers[name]?.trim() ?? ''))
  return next && `its ${next} header names a next page`
}

/** Describes a list that is shorter than requested and has exactly the length of a common server limit. */
export const findCapEvidence = (requested: number, count: number): string | undefined =>
  requested > count && COMMON_CAPS.includes(count)
    ? `the request asks for ${requested} items, and the reply holds exactly ${count}, a common server limit`
    : undefined

/** Whether a list can be the main content of a reply, as opposed to tags or warnings. */
export const looksLikeItems = ({ keys, items }: ReplyList): boolean =>
  ITEMS_NAME.test(normalizeName(String(keys.at(-1)))) || items.some((item) => isJsonObject(item) || Array.isArray(item))

/** Whether the field at `keys` is in the same object as a list with a name such as `results`. */
export const isBesideItems = (keys: ReplyList['keys'], list: ReplyList): boolean =>
  keys.slice(0, -1).join() === list.keys.slice(0, -1).join() && ITEMS_NAME.test(normalizeName(String(list.keys.at(-1))))

/** Whether a field such as `total` counts the items of a list. It may also be an amount that has nothing to do with the list. */
export function countsList(keys: ReplyList['keys'], total: number, list: ReplyList): boolean {
  if (isSumOf(list.items, total)) return false
  const parents = keys.slice(0, -1)
  if (normalizeName(String(keys.at(-1))) !== 'total' || parents.some((key) => key === 0 || PAGING_OBJECT.test(normalizeName(String(key)))))
    return true
  return parents.every((key, at) => key === list.keys[at]) && looksLikeItems(list)
}

/** Whether `total` is the sum of the items or of one of their fields, and so an amount instead of a count. */
export function isSumOf(items: readonly Json[], total: number): boolean {
  const sums = new Map<string, number>()
  for (const item of items)
    for (const [key, value] of isJsonObject(item) ? Object.entries(item) : Object.entries({ item }))
      if (!/^(?:id|index|rank)$/i.test(key)) sums.set(key, (sums.get(key) ?? 0) + Number(decimalLiteral(value)))
  return [...sums.values()].some((sum) => Math.abs(sum - total) < 1)
}
