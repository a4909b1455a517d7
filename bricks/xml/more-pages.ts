import { Fault } from '../kit'
import { childText, lineage, subtree, type XmlNode } from '../kit/documents/xml-document'
import { normalizeName } from '../kit/json/json-fields'
import { readWithMark } from '../kit/numbers/written-number'
import type { Reading } from '../kit/reading'
import { saysIncomplete } from '../kit/tables/incomplete'
import { asWarning } from '../kit/warning'

const MORE_FLAG =
  /^(?:hasmore\w*|hasnext(?:page)?|more(?:results|data|pages|records|items)?(?:available)?|(?:is)?truncated|incompleteresults|exceededtransferlimit)$/
const LAST_FLAG = /^(?:islast(?:page)?|lastpage|endof(?:list|results|records|data))$/
const REMAINING = /^(?:remaining(?:items|results|records)|(?:items|results|records)remaining)$/
const NEXT =
  /^(?:next(?:page|records|continuation|record)?(?:url|uri|link|href|cursor|token|key|marker|offset|position)|nextpage(?:number|no)?|(?:continuation|resumption)(?:token)?|querylocator|pagekey|cursor)$/
const TOTAL =
  /^(?:total(?:number(?:of)?)?(?:count|items|results|records|elements|entries|hits|rows)(?:count)?|(?:num|number)(?:found|matched|ofrecords(?:matched)?)|recordcount|completelistsize)$/
const PAGE = /^(?:page|currentpage|page(?:number|no|num))$/
const PAGE_COUNT = /^(?:total(?:numberof)?pages|pagecount|(?:num|numberof)pages|lastpage|pages)$/
const PAGE_SIZE = /^(?:limit|offset|start(?:index)?|(?:items)?perpage|pagesize|returned)$/

const nameOf = ({ name }: XmlNode): string => normalizeName(name.replace('@', ''))
const countIn = (node: XmlNode | undefined): number => (/^\d{1,9}$/.test(node?.text ?? '') ? Number(node?.text) : Number.NaN)
const describe = ({ path, text }: XmlNode): string => `${path} is ${text.slice(0, 60)}`

/** What suggests more pages. */
interface Sign {
  sign: string
  isDoubtful?: boolean
}

/**
 * Refuses a document that says it is one page of a longer list. `matches` is empty if all of it is read. If only the last item is read, the
 * last page is enough.
 * @throws {Fault} `more_pages`.
 */
export function checkWholeList(document: XmlNode, matches: readonly XmlNode[], readsLast: boolean, reading: Reading): void {
  const { sign, isDoubtful } = findSign(document, matches, readsLast) ?? {}
  if (sign === undefined) return
  if (isDoubtful) {
    reading.explain(
      asWarning(`The XML may hold only part of a list: ${sign}. If that means something else, set “If there are more pages”.`),
    )
    return
  }
  throw new Fault('more_pages', `The XML holds only part of a list: ${sign}.`, {
    remedy:
      'Request a page that is large enough for the whole list. If this page is all you need, choose that in “If there are more pages”.',
    fixes: [{ title: 'Use this page only', settings: { partialList: 'accept' } }],
  })
}

function findSign(document: XmlNode, matches: readonly XmlNode[], readsLast: boolean): Sign | undefined {
  const nodes = subtree(document)
  const alike = new Map(nodes.map(({ path }): [string, XmlNode[]] => [path, []]))
  for (const node of nodes) alike.get(node.path)?.push(node)
  const countOf = ({ path }: XmlNode) => alike.get(path)?.length ?? 0
  const isNextLink = (node: XmlNode) =>
    node.name === 'link' ? childText(node, '@rel') === 'next' : node.name === 'next' && Boolean(childText(node, '@href'))
  const link = nodes.find((node) => isNextLink(node) && countOf(node.parent ?? node) === 1)
  if (link) return { sign: `${link.path} names a next page` }
  // A field of an item says nothing about the list, unless it is a flag. An only item is the element around the match, except the root.
  const [match] = matches
  const item = match && countOf(match) === 1 && match.parent?.parent?.parent ? match.parent : undefined
  const isOutsideItems = (node: XmlNode) =>
    !lineage(node).some((each) => countOf(each) > 1 || (each === item && !MORE_FLAG.test(nameOf(node))))
  const fields = nodes.filter((node) => countOf(node) === 1 && node.text !== '' && node !== match && isOutsideItems(node))
  const items = (match ? lineage(match) : nodes).reduce((most, node) => Math.max(most, countOf(node)), matches.length)
  const announced = findNextPage(fields)
  if (announced) return { sign: describe(announced) }
  // Without a list or a page number, the pages are those of a book or a report.
  const page = fields.find((node) => PAGE.test(nameOf(node)) && countIn(node) >= 0)
  const pages = fields.find(
    (node) => PAGE_COUNT.test(nameOf(node)) && countIn(node) > 1 && (page || (nameOf(node) !== 'pages' && (match || items > 1))),
  )
  if (pages) return readsLast && countIn(page) === countIn(pages) ? undefined : { sign: describe(pages) }

  const larger = fields.filter((node) => countIn(node) > items)
  const exceeds = (node: XmlNode) => `${describe(node)}, and it holds ${items} ${items === 1 ? 'item' : 'items'}`
  const isSum = (node: XmlNode) => [...alike.values()].some((group) => group.length > 1 && addsUpTo(group, countIn(node)))
  const paging = new Set(
    fields.flatMap((node) => ([PAGE, PAGE_SIZE, PAGE_COUNT].some((name) => name.test(nameOf(node))) ? [node.parent] : [])),
  )
  const around = new Set(
    match
      ? lineage(match)
      : nodes
          .filter((node) => countOf(node) > 1)
          .slice(0, 1)
          .flatMap(lineage),
  )
  // The list is named after its items, as in AccountCount. TotalAccounts and TotalPayments may also be amounts.
  const nouns = [...around].filter((node) => countOf(node) > 1 && node.children.length > 0).map(nameOf)
  const isNamedCount = (name: string) => nouns.some((noun) => [`numberof${noun}s`, `${noun}count`].includes(name))
  const isTotalName = (name: string) => name === 'total' || nouns.some((noun) => name === `total${noun}s`)
  const bare = larger.filter((node) => /^(?:count|totalsize|hits)$/.test(nameOf(node)) || isTotalName(nameOf(node)))
  const total =
    larger.find((node) => (TOTAL.test(nameOf(node)) && (items > 1 || match)) || (isNamedCount(nameOf(node)) && !isSum(node))) ??
    bare.find((node) => /^(?:total|count)$/.test(nameOf(node)) && (paging.has(node.parent) || /pag|meta/i.test(node.parent?.name ?? '')))
  if (total) return { sign: exceeds(total) }
  // “Total” and “Count” beside a list may be amounts, such as the sum of its items, or that sum with a tax.
  const isAboveList = ({ parent }: XmlNode) => parent !== undefined && around.has(parent) && (items > 1 || parent !== match?.parent)
  const count = bare
    .filter(isAboveList)
    .slice(0, 10)
    .find((node) => !isSum(node))
  if (!count) {
    const flag = fields.find((node) => isAboveList(node) && saysIncomplete(nameOf(node), node.text))
    return flag && { sign: describe(flag), isDoubtful: true }
  }
  const siblings = count.parent?.children ?? []
  // Above the list, a count is certain only if nothing else is there that it could count.
  const isOnlyList = items > 1 && siblings.filter(({ children }) => children.length > 1).length === 1
  const isBeside = siblings.some((other) => countOf(other) > 1)
  const isAboveAll = matches.every(({ text }) => Number(readWithMark(text, 'point') ?? readWithMark(text, 'comma')) <= countIn(count))
  return {
    sign: exceeds(count),
    isDoubtful:
      nameOf(count) === 'count' ? !isBeside && !isOnlyList : !isBeside || !isTotalName(nameOf(count)) || (matches.length > 0 && isAboveAll),
  }
}

/** Returns the flag or cursor that announces another page. */
function findNextPage(fields: readonly XmlNode[]): XmlNode | undefined {
  const find = (name: RegExp, text: RegExp) => fields.find((node) => name.test(nameOf(node)) && text.test(node.text))
  const flag = find(MORE_FLAG, /^(?:true|yes|y|1)$/i) ?? find(LAST_FLAG, /^(?:false|no)$/i) ?? find(REMAINING, /^[1-9]\d*$/)
  // Many sources send a cursor on the last page too, beside a flag that says it is the last.
  const isLast = find(MORE_FLAG, /^(?:false|no|n|0)$/i) ?? find(LAST_FLAG, /^(?:true|yes)$/i) ?? find(/^done$/, /^true$/)
  return flag ?? (isLast ? undefined : (find(NEXT, /^(?!(?:0|-1|null|none|false)$)/i) ?? find(/^next$/, /^(?:https?:|[/?])/)))
}

const addsUpTo = (nodes: readonly XmlNode[], total: number): boolean =>
  (['point', 'comma'] as const).some(
    (mark) => Math.abs(nodes.reduce((sum, { text }) => sum + Number(readWithMark(text, mark) ?? 0), 0) - total) < 1,
  )
