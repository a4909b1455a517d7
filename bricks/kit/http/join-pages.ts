import * as z from 'zod'
import { Fault } from '../fault'
import type { Json } from '../json/json'
import type { Reading } from '../reading'
import { asWarning } from '../warning'
import { findRepeatedItems, haveIds, withoutRepeats } from './repeated-items'

/** The settings that answer the faults of a list that is read in pages. */
export const joinSettings = () => ({
  repeatedItems: z
    .enum(['fail', 'drop', 'keep'])
    .optional()
    .meta({
      title: 'If an item is on two pages',
      widget: 'select',
      placeholder: 'fail if it has an id',
      names: { fail: 'fail, even without an id', drop: 'count it once', keep: 'keep both' },
      advanced: true,
    }),
  statedTotal: z
    .enum(['check', 'ignore'])
    .optional()
    .meta({
      title: 'Total in the response',
      widget: 'select',
      placeholder: 'must match the items',
      names: { check: 'must match the items', ignore: 'ignore it' },
      description: 'Ignore it if it is an estimate, or counts something else.',
      advanced: true,
    }),
})

type JoinConfig = z.output<z.ZodObject<ReturnType<typeof joinSettings>>>

/** The fix for a total that does not count the items. */
export const IGNORE_TOTAL = { title: 'Ignore the total', settings: { statedTotal: 'ignore' } }

/** Joins the pages of a list, and refuses or drops items that came twice. @throws {Fault} with the given code. */
export function joinPages(
  pages: readonly Json[][],
  { repeatedItems }: JoinConfig,
  { code, explain }: { code: string } & Pick<Reading, 'explain'>,
): Json[] {
  const all = pages.flat()
  const items = repeatedItems === 'drop' ? withoutRepeats(pages) : all
  if (items.length < all.length) explain(`dropped ${all.length - items.length} of ${all.length} items as repeats`)
  const repeated = repeatedItems === 'keep' ? [] : findRepeatedItems(pages).filter(({ match }) => items === all || match === 'similar')
  const first = repeated.find(({ match }) => match === 'same') ?? repeated[0]
  if (!first) return items
  const where = `${first.firstPage} and ${first.page} both have ${first.name}`
  if (first.match === 'same' || repeatedItems === 'fail') {
    throw new Fault(code, `Pages ${where}, so it would be counted twice.`, {
      remedy:
        'If the list changed while it was read, the next run may succeed. Otherwise, request a stable order, such as by id, or larger pages. If the source’s pages always overlap, set “If an item is on two pages”.',
      retry: true,
      fixes: [
        { title: 'Count each item once', settings: { repeatedItems: 'drop' } },
        { title: 'Keep both, as different items', settings: { repeatedItems: 'keep' } },
      ],
    })
  }
  const doubt = first.match === 'similar' ? 'whose other fields differ' : 'which has no id'
  explain(asWarning(`Pages ${where}, ${doubt}, so it may be counted twice. Set “If an item is on two pages”.`))
  return items
}

/** A list that was read in pages, for comparison with the totals that they state. */
export interface CountedList {
  pages: readonly Json[][]
  /** The number of items after joining. */
  count: number
  /** Whether pages were requested by number or offset, so that removing an item shifts all later ones. */
  isIndexed: boolean
  /** Whether the settings ask for the whole list, from its first item to its last. */
  isWhole: boolean
}

/** Search engines stop counting at these totals. */
const TOTAL_CAPS = [1000, 10_000]

/** Describes how the total that each page states contradicts the list. Returns undefined if it does not. */
export function findTotalMismatch(totals: readonly (number | undefined)[], list: CountedList): string | undefined {
  const { pages, count, isIndexed, isWhole } = list
  // Many sources state 0 on an empty page, or on every page but the first.
  const stated = totals.filter((total, at): total is number => Boolean(total) && (at === 0 || Boolean(pages[at]?.length)))
  const [first] = stated
  if (first === undefined) return undefined
  const lengths = pages.map(({ length }) => length)
  const before = (page: number) => lengths.slice(0, page).reduce((sum, length) => sum + length, 0)
  const isAlways = (expected: (page: number) => number) => totals.every((total, at) => !lengths[at] || total === expected(at))
  // Some totals count only the items of their page, those read so far, or those that remain.
  const isRelative = [(at: number) => before(at + 1) - before(at), (at: number) => before(at + 1), (at: number) => first - before(at)]
  const [isPerPage, isRunning, isRemaining] = isRelative.map((expected) => stated.length > 1 && isAlways(expected))
  if (isPerPage || isRunning || (isRemaining && (!isWhole || first === count))) return undefined
  const highest = Math.max(...stated)
  const lower = stated.find((total, at) => total < (stated[at - 1] ?? 0))
  if (lower !== undefined && (isIndexed || count !== highest))
    return `fell from ${highest} to ${lower} while the pages were read, so an item may have been skipped`
  if (highest > first && count !== first && !haveIds(pages))
    return `rose from ${first} to ${highest} while the pages were read, so an item may have come twice`
  const isShort = isWhole && count < first
  const isLong = count > highest && !TOTAL_CAPS.includes(highest)
  return isShort || isLong ? `is ${isShort ? first : highest}, but ${count} items came` : undefined
}
