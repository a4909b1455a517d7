import { Fault, type HttpRequest, type SettingsFix } from '..'
import { type CountedList, findTotalMismatch, IGNORE_TOTAL } from '../http/join-pages'
import { normalizeName } from '../json/json-fields'
import { formatLocation } from '../json/json-path-gaps'
import type { Reading } from '../reading'
import { parseQuery } from '../standards/url/query'
import { parseUrl } from '../standards/url/url'
import { asWarning } from '../warning'
import type { HttpFetchConfig } from './config'
import type { Field } from './more-pages'
import { isPagedByIndex, itemsBefore, type Page, startAtZeroFixes } from './pages'
import { findPageCount, findTotals, type JoinedList, pagingFields } from './stated-totals'

const START_PARAM =
  /^(?:page|pagination)?(?:page|number|no|token|offset|skip|start(?:at|index|ingafter)?|after|(?:next)?cursor)$|^paginationkey$/
/** The number in a link’s `page`, `pageNo` or `page[number]`. */
const LINKED_PAGE = /[?&]page(?:[_.[]|%5B)?(?:number|num|no|index)?(?:\]|%5D)?=(\d+)/i

/** Compares a list with the totals, page count and other signs in its pages. @throws {Fault} `list_incomplete`. */
export function checkComplete(config: HttpFetchConfig, read: JoinedList, { explain }: Reading): void {
  if (config.statedTotal === 'ignore') return
  const { pages, replies, items } = read
  const isWhole = !read.isCut && !startsInsideList(config, read.first)
  const list = { pages, count: items.length, isIndexed: isPagedByIndex(config), isWhole }
  const fields = replies.map(({ body }) => pagingFields(config, body))
  const totals = findTotals(config, read, fields)
  const timedOut = fields.findIndex((page) => page.some(({ name, value }) => name === 'incompleteresults' && value === true))
  if (timedOut >= 0) throw incompleteFault(`Page ${timedOut + 1} says that its results are incomplete.`, [])
  const isConfirmed = totals.some(({ values }) => isConfirmedBy(values, list))
  // A total that equals the length of the only page may count just that page, so it does not overrule the others.
  if (isConfirmed && items.length !== pages[0]?.length) return
  const fixes = startAtZeroFixes(config)
  const isFirst = showsFirstPage(fields[0] ?? [], replies)
  const earlier = fixes.length > 0 && !isFirst ? findEarlierPageSign(fields[0] ?? [], replies[0]?.headers.link) : undefined
  for (const { place, values, isDoubtful } of totals) {
    const mismatch = findTotalMismatch(values, list)
    if (!mismatch) continue
    const isSteadyAndShort = new Set(values.filter(Boolean)).size === 1 && list.count < (values[0] ?? 0)
    if (!isDoubtful && !isConfirmed) throw incompleteFault(`The source’s total ${place} ${mismatch}.`, isSteadyAndShort ? fixes : [])
    explain(asWarning(`The total ${place} ${mismatch}. Set “Total count path” if it counts the items, or else “Total in the response”.`))
  }
  if (isConfirmed) return
  if (earlier) throw incompleteFault(`The first page that was read is not the first of the list: ${earlier}.`, fixes)
  // Pages by number or offset end with an empty one, which the source does not count.
  const pagesRead = list.isIndexed ? pages.filter(({ length }) => length > 0).length : pages.length
  const stated = findPageCount(pages, fields)
  if (stated && isWhole && itemsBefore(config) === 0 && stated.count > Math.max(1, pagesRead))
    throw incompleteFault(`The source counts ${stated.count} pages at ${formatLocation(stated.keys)}, but ${pagesRead} came.`, fixes)
  // The number of the last page equals the pages that were read even if page 0 was skipped.
  const isCounted = stated?.count === pagesRead && stated.name !== 'lastpage'
  if (config.pages === 'number' && config.firstPage === undefined && !isCounted && !isFirst)
    explain(asWarning('No total shows that page 1 is the first. Set “First page” to 1, or to 0 if the source counts from 0.'))
}

const incompleteFault = (message: string, fixes: SettingsFix[]): Fault =>
  new Fault('list_incomplete', message, {
    remedy: `${fixes.length > 0 ? 'If the source counts from 0, set “First page” to 0. ' : ''}If the list changed while it was read, the next run may succeed. If the source’s numbers are estimates or count something else, set “Total in the response”.`,
    retry: true,
    fixes: [...fixes, IGNORE_TOTAL],
  })

/** Whether every page that states the total states exactly the number of items that came. */
const isConfirmedBy = (totals: readonly (number | undefined)[], { count, pages }: CountedList): boolean =>
  totals[0] === count && totals.every((total, at) => !total || total === count || pages[at]?.length === 0)

/** Whether the settings deliberately start behind the first item, by an amount that is not known. */
function startsInsideList(config: HttpFetchConfig, { url, body = '' }: HttpRequest): boolean {
  if (isPagedByIndex(config)) return config.pages === 'number' && (config.firstPage ?? 1) > 1
  const name = config.pageParam?.split('.').at(-1)
  const inBody = [...body.matchAll(/"([^"]+)"\s*:\s*"?([^",}]*)/g)].map(([, key = '', value = '']) => [key, value] as const)
  return [...parseQuery(parseUrl(url).search), ...inBody].some(
    ([key, value]) => (key === name || START_PARAM.test(normalizeName(key))) && !/^(?:|0|1|\*|null|MA==)$/.test(value),
  )
}

const FIRST_FLAG = /^(?:is)?first(?:page)?$/
const PREVIOUS_FLAG = /^hasprev(?:ious)?(?:page)?$/

const linksTo = (page: number, link: unknown): boolean => typeof link === 'string' && LINKED_PAGE.exec(link)?.[1] === String(page)

/** Whether a flag of the first reply, or a link to the first page, shows that the pages are counted from 1. */
const showsFirstPage = (fields: readonly Field[], replies: readonly Page[]): boolean =>
  fields.some(
    ({ keys, name, value }) =>
      (FIRST_FLAG.test(name) && value === true) ||
      (PREVIOUS_FLAG.test(name) && value === false) ||
      (/first/i.test(keys.join()) && linksTo(1, value)),
  ) || replies.some(({ headers }) => headers.link?.split(',').some((link) => /rel="?first/.test(link) && linksTo(1, link)))

/** Describes the field or link with which page 1 shows that another page comes before it. */
function findEarlierPageSign(fields: readonly Field[], links = ''): string | undefined {
  const sign = fields.find(
    ({ keys, name, value }) =>
      (FIRST_FLAG.test(name) && value === false) ||
      (PREVIOUS_FLAG.test(name) && value === true) ||
      (/prev|first/i.test(keys.join()) && linksTo(0, value)),
  )
  if (sign) return `${formatLocation(sign.keys)} is ${String(sign.value).slice(0, 100)}`
  return links.split(',').some((link) => linksTo(0, link)) ? 'its Link header names page 0' : undefined
}
