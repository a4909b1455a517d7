import fc from 'fast-check'
import { expect, it } from 'vitest'
import csv from '../../../bricks/csv'
import jsonSelect from '../../../bricks/json-select'
import { add, Fault, parseLossless, readDecimal, writeDecimal } from '../../../bricks/kit'
import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import { runBrick } from '../../../bricks/kit/run-brick.fixture'
import xml from '../../../bricks/xml'
import { mergeChoices, proposeSource, type SourceChoices } from '.'
import {
  anyCents,
  anyLabels,
  anyNotation,
  decimalOf,
  type Item,
  NOW_MS,
  type Notation,
  timeOf,
  writeSource,
} from './generated-source.fixture'

const RUNS = 250
const MAX_ROWS = 12

/** The user reads one labelled row, the newest row of a series, or the sum of rows with or without a row for their total. */
const anySource = fc.record({
  kind: fc.constantFrom('lookup', 'series', 'sum', 'sum with total'),
  notation: anyNotation,
  labels: anyLabels,
  totalLabel: fc.constantFrom('Total', 'Net assets', 'Grand total'),
  amounts: fc.array(anyCents, { minLength: MAX_ROWS, maxLength: MAX_ROWS }),
})
type Source = typeof anySource extends fc.Arbitrary<infer T> ? T : never
const anyLater = fc.record({
  amounts: fc.array(anyCents, { minLength: MAX_ROWS, maxLength: MAX_ROWS }),
  days: fc.integer({ min: 0, max: 30 }),
})

const sumOf = (items: readonly Item[]) => items.reduce((sum, { cents }) => sum + cents, 0n)

function itemsOf({ kind, labels, totalLabel }: Source, amounts: readonly bigint[], days = 0): Item[] {
  const items = labels.map((label, at) => ({
    label: kind === 'series' ? 'Gold' : label,
    day: days + (kind === 'series' ? at : 0),
    cents: amounts[at] ?? 0n,
    unit: 'USD',
  }))
  return kind === 'sum with total' ? [...items, { label: totalLabel, day: days, cents: sumOf(items), unit: 'USD' }] : items
}

/** Returns what the user means, or undefined if the rows no longer hold it. */
function meaningOf({ kind, labels, totalLabel }: Source, items: readonly Item[]) {
  const newest = Math.max(...items.map(({ day }) => day))
  const read = items.filter(({ label, day }) =>
    kind === 'lookup' ? label === labels[1] : kind === 'series' ? day === newest && label === 'Gold' : label !== totalLabel,
  )
  const isWhole = kind.startsWith('sum')
    ? read
        .map(({ label }) => label)
        .sort()
        .join() === labels.toSorted().join()
    : read.length > 0
  const counted = kind === 'series' ? read.slice(0, 1) : read
  const isClear = kind.startsWith('sum') || (kind === 'series' ? new Set(read.map(({ cents }) => cents)).size : read.length) === 1
  return isWhole && isClear && read.every(({ unit }) => unit === 'USD')
    ? { value: decimalOf(sumOf(counted)), timeMs: timeOf(read[0]?.day ?? 0) }
    : undefined
}

/** Acts as the user, who clicks a value, answers each question truthfully, and corrects a proposal that they can see is wrong. */
function confirm(source: Source): Confirmed {
  const { kind, notation, labels, totalLabel } = source
  const items = itemsOf(source, source.amounts)
  const { text, pathOf } = writeSource(items, notation)
  let choices: SourceChoices = { value: pathOf(1), missing: [], ...(kind.startsWith('sum') && { take: 'all' }) }
  for (let round = 0; round < 12; round++) {
    const { confirmed, questions, rows, result, fault } = proposeSource(text, choices, { nowMs: NOW_MS })
    const roleOf = (label: string) => (labels.includes(label) ? 'include' : label === totalLabel ? 'total' : undefined)
    const wrong = rows.find(({ label, role }) => roleOf(label) !== role || questions[0]?.text.includes(`“${label}”`))
    const truth: SourceChoices = {
      dateOrder: notation.dates === 'mdy' ? 'mdy' : 'dmy',
      ...(wrong && { roles: { [wrong.label]: roleOf(wrong.label) ?? 'leave-out' } }),
    }
    if (confirmed && !wrong && questions.length === 0) {
      expect(result?.value, fault?.message).toBe(meaningOf(source, items)?.value)
      return JSON.parse(JSON.stringify(confirmed))
    }
    choices = mergeChoices(choices, truth)
  }
  throw new Error(`The source could not be confirmed: ${text}`)
}

async function run(confirmed: Confirmed, format: Notation['format'], text: string) {
  const brick = { csv, xml, json: jsonSelect }[format]
  const { outputs } = await runBrick(brick, {
    config: { confirmed },
    inputs: format === 'json' ? { json: parseLossless(text) } : { value: text },
  })
  const values = [outputs.value].flat().map((value) => readDecimal(String(value)))
  return { value: writeDecimal(values.reduce(add)), timeMs: Date.parse(String(outputs.time)) }
}

it('never refuses other values, whatever the numbers are and in whichever order the rows come', async () => {
  await fc.assert(
    fc.asyncProperty(anySource, anyLater, fc.boolean(), async (source, later, isReversed) => {
      const items = itemsOf(source, later.amounts, later.days)
      const { text } = writeSource(isReversed ? items.toReversed() : items, source.notation)
      expect(await run(confirm(source), source.notation.format, text)).toEqual(meaningOf(source, items))
    }),
    { numRuns: RUNS },
  )
})

type Change = (source: { items: Item[]; notation: Notation; other: Notation; at: number }) => {
  items?: Item[]
  notation?: Partial<Notation>
  edit?(text: string): string
}
const changeRow =
  (change: (item: Item) => Item[]): Change =>
  ({ items, at }) => ({ items: items.flatMap((item, index) => (index === at % items.length ? change(item) : [item])) })

const CHANGES: Record<string, Change> = {
  'columns are reordered': ({ other }) => ({ notation: { columns: other.columns } }),
  'a column is dropped': ({ notation, at }) => ({ notation: { columns: notation.columns.toSpliced(at % 5, 1) } }),
  'the column is renamed': () => ({ notation: { amountName: 'renamed' } }),
  'the delimiter changes': ({ other }) => ({ notation: { delimiter: other.delimiter } }),
  'titles come or go': ({ other }) => ({ notation: { titles: other.titles } }),
  'numbers are written differently': ({ other, notation }) => ({
    notation: other.numbers === 'bare' && notation.format !== 'json' ? {} : { numbers: other.numbers },
  }),
  'dates are written differently': ({ other }) => ({ notation: { dates: other.dates } }),
  'a row is dropped': changeRow(() => []),
  'a row is repeated': changeRow((item) => [item, { ...item, cents: item.cents + 700n }]),
  'a row is added': changeRow((item) => [item, { ...item, label: 'Subtotal', day: item.day - 9 }]),
  'a label changes its case': changeRow((item) => [{ ...item, label: item.label.toLowerCase() }]),
  'a row has another currency': changeRow((item) => [{ ...item, unit: 'USd' }]),
  'quotes are lost': ({ notation }) => ({ edit: (text) => (notation.format === 'csv' ? text.replaceAll('"', '') : text) }),
  'the last row is cut off': ({ at }) => ({ edit: (text) => text.slice(0, -3 - at) }),
}

it('gives the right value or a named refusal after a change of shape', async () => {
  const outcomes = new Set<string>()
  await fc.assert(
    fc.asyncProperty(anySource, anyLater, anyNotation, fc.nat(9), async (source, later, other, at) => {
      const confirmed = confirm(source)
      for (const [name, change] of Object.entries(CHANGES)) {
        const usual = itemsOf(source, later.amounts, later.days)
        const { items = usual, notation, edit = (text) => text } = change({ items: usual, notation: source.notation, other, at })
        const text = edit(writeSource(items, { ...source.notation, ...notation }).text)
        const outcome = await run(confirmed, source.notation.format, text).catch(Fault.from)
        outcomes.add(outcome instanceof Fault ? outcome.code : 'value')
        if (outcome instanceof Fault)
          expect(outcome.code, name).toMatch(/^(?:source_changed|total_mismatch|value_empty|not_(?:csv|xml|json))$/)
        else expect(outcome, `${name}: ${text}`).toEqual(meaningOf(source, items))
      }
    }),
    { numRuns: RUNS / 2 },
  )
  expect([...outcomes]).toEqual(expect.arrayContaining(['value', 'source_changed']))
})
