import { amountOf, type Exact, multiply, readDecimal, rescale, writeDecimal } from '../../../../bricks/kit'
import { readNumbers } from '../defects/records'
import { describeValues } from '../outputs'
import type { ProbedReply } from '../probe'
import { applyEdits, type Field } from '../reply/layout'
import { numberIn } from '../reply/numbers'
import type { Run } from '../runner'

/** A number that a source reports, such as a price, with the fields that must move with it for the response to stay consistent. */
export interface Level {
  reply: ProbedReply
  path: string
  amount: number
  /** The number in every item of its list. */
  fields: Field[]
  /** The numbers of its size that are only checked, such as a ticker’s bid and ask. */
  book: Field[]
}

/** A move that is small enough to pass comparisons and ranges. */
const NUDGE = 1.001
const SCALE_NAME = /(?:expo(?:nent)?|decimals|precision|scale)\W*$/i

/** Whether two numbers are within a factor of 2. */
export const isSameSize = (a: number, b: number): boolean => a / b >= 0.5 && a / b <= 2

/**
 * Finds a source’s levels by moving each number that is read a little. A level changes a value in the run. A status code or an id makes the
 * source fail, and a bid or a volume changes nothing.
 */
export async function findLevels(
  replies: readonly ProbedReply[],
  run: (bodies: ReadonlyMap<string, string>) => Promise<Run>,
): Promise<Level[]> {
  const all = replies.flatMap(numbersIn)
  // A chain’s integers that are too small to nudge are usually offsets, lengths or decimals.
  const movable = all.filter((number) => movedBodies([number], NUDGE).get(number.reply.key) !== number.reply.body)
  const numbers = movable.length > 0 ? movable : all
  if (numbers.length <= 1) return numbers
  const clean = await run(new Map())
  const [used, checked]: [Level[], Level[]] = [[], []]
  for (const number of numbers) {
    const nudged = await run(movedBodies([number], NUDGE))
    if (statesOf(nudged) !== statesOf(clean)) continue
    if (amountsOf(nudged) === amountsOf(clean)) checked.push(number)
    else used.push(number)
  }
  // A script that outvotes the source, or needs it to equal another, does not show which number it uses.
  // Neither does a difference of two large words, such as a pool’s cumulative ticks, which only move together.
  if (used.length === 0) return checked.some(({ fields }) => !fields[0]?.isWord) ? checked : numbers
  return used.map((level) => ({
    ...level,
    book: checked.filter(({ reply, amount }) => reply === level.reply && isSameSize(amount, level.amount)).flatMap(({ fields }) => fields),
  }))
}

function numbersIn(reply: ProbedReply): Level[] {
  const read = new Set(readNumbers(reply))
  return reply.fields.flatMap(({ all, picked }) => {
    const field = picked.find((each) => read.has(each) && !SCALE_NAME.test(each.pattern))
    const value = field && numberIn(field)?.value
    return value && value.coefficient !== 0n ? { reply, path: field.path, amount: Number(writeDecimal(value)), fields: all, book: [] } : []
  })
}

/** A note has an amount as its source wrote it. A source that deviates has given an amount too, which a narrow comparison left out. */
const isAmount = (note: string | undefined): boolean => note === 'source_deviates' || Number.isFinite(Number(note))

const statesOf = ({ traces }: Run): string =>
  Object.values(traces)
    .map(({ state, notes = {} }) => [state, Object.values(notes).filter((note) => !isAmount(note))])
    .join()

const amountsOf = ({ traces, agreed }: Run): string =>
  [
    ...Object.values(traces).map(({ outputs, notes = {} }) =>
      [...Object.values(outputs).map(amountOf), ...Object.values(notes)].filter(isAmount),
    ),
    ...Object.values(agreed).map(describeValues),
  ].join()

/** Returns the bodies in which some levels and their books are multiplied by `factor`, by request key. */
export function movedBodies(levels: readonly Level[], factor: number): Map<string, string> {
  const exact = readDecimal(factor.toPrecision(9))
  return new Map(
    [...new Set(levels.map(({ reply }) => reply))].map((reply) => {
      const fields = levels.flatMap((level) => (level.reply === reply ? [...level.fields, ...level.book] : []))
      const edits = fields.flatMap((field) => numberIn(field) ?? []).map(({ value, write }) => write(scale(value, exact)))
      return [reply.key, applyEdits(reply.body, edits)]
    }),
  )
}

/** A large integer is usually in a token’s smallest unit, and its reader may refuse a fraction. */
function scale(value: Exact, factor: Exact): Exact {
  const product = multiply(value, factor)
  return value.scale === 0 && value.coefficient >= 100_000n ? rescale(product, 0) : product
}
