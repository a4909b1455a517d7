import { canonicalDecimal } from '../../../../bricks/kit'
import { readTyped } from '../ask/typed'
import { MIN_UNAMBIGUOUS_AMOUNT } from '../read/amount'
import { describeThreshold } from '../read/comparison'
import { is, type Token } from '../tokens/token'
import type { Condition, Drafting } from './drafting'

const NUMBER = String.raw`(?:0|[1-9]\d{0,29})(?:\.\d{1,30})?`
const LOW = /^(?:low|cheap)$/i
const HIGH = /^(?:high|expensive)$/i
const CONDITION_PATTERN = new RegExp(
  `^(?:(moves|rises|falls) (?:(?:more than )?(${NUMBER})%|by (?:more than )?(${NUMBER}))|(?:(?:above|at least) (-?${NUMBER}))?(?:(?:^| or )(?:below|at most) (-?${NUMBER}))?)$`,
)

/** Parses a condition as the rules write it, or as a user types it. */
export function parseCondition(text: string): Condition | undefined {
  if (text === 'always') return {}
  const [whole, way, percent, amount, above, below] =
    CONDITION_PATTERN.exec(text) ?? CONDITION_PATTERN.exec(readTyped('threshold', text) ?? '') ?? []
  if (!whole || Number(above) <= Number(below)) return undefined
  const isStrict = whole.includes('more than')
  if (way && percent) return { move: { way, size: canonicalDecimal(percent), isAmount: false, isStrict } }
  if (way && amount) return Number(amount) > 0 ? { move: { way, size: canonicalDecimal(amount), isAmount: true, isStrict } } : undefined
  const includes = { above: whole.includes('at least'), below: whole.includes('at most') }
  return { above: above && canonicalDecimal(above), below: below && canonicalDecimal(below), includes }
}

/** Returns a condition’s thresholds, the upper first, each with its wording and its operator in a formula. */
export const thresholdsOf = (condition: Condition) =>
  (['above', 'below'] as const).flatMap((side) => {
    const line = condition[side]
    const isInclusive = condition.includes?.[side] === true
    const operator = `${side === 'above' ? '>' : '<'}${isInclusive ? '=' : ''}`
    return line === undefined ? [] : [{ side, line, isInclusive, operator, text: describeThreshold(side, line, isInclusive) }]
  })

/** The numbers in a condition. */
export const numbersOf = ({ above, below, move }: Condition): string[] =>
  [above, below, move?.size].filter((number) => number !== undefined)

/** Describes a condition in words. */
export function describeCondition(condition: Condition, unit = ''): string {
  const { move } = condition
  const size = `${move?.isStrict ? 'more than ' : ''}${move?.size}`
  if (move?.isAmount) return `${move.way} by ${size} ${unit}`.trim()
  if (move) return move.size === '0' ? `${move.way} at all` : `${move.way} ${size}\u00a0%`
  return (
    thresholdsOf(condition)
      .map(({ text }) => text)
      .join(' or ') || 'at every run'
  )
}

/**
 * Returns the number in a typed answer if it is an absolute amount rather than a percentage: “by 200” or, where the size of a move was
 * asked for, “200 USD”, “$200” or a plain number of at least 100.
 */
function typedAmount(text: string, unit: string, asksSize: boolean): string | undefined {
  const [, by, before, number, after] = /^(by )?(\$)?(\d+(?:\.\d+)?) ?([^\d\s%]*)$/i.exec(text) ?? []
  const named = (before ?? after ?? '').toUpperCase().replace(/^(?:\$|DOLLARS?)$/, 'USD')
  if (named !== '' && named !== unit.toUpperCase()) return undefined
  return by || (asksSize && (named !== '' || Number(number) >= MIN_UNAMBIGUOUS_AMOUNT)) ? number : undefined
}

/** Decides the workflow’s condition. The user is asked if the sentence hints at one without stating it. */
export function resolveCondition(
  { interview, reading }: Drafting,
  { offers: defaultOffers, unit = '', waits }: { offers: string[]; unit?: string | undefined; waits?: boolean },
  limit?: { text: string; rule: string; always?: string; isValid(condition: Condition): boolean },
): Condition {
  const hints = reading.free('move', 'above', 'below', 'reach', 'vague', 'deviation', 'peg', 'outside')
  // Neither the start of “15-20 seconds” nor the amount in “drops by 100” is a threshold.
  const isAmount = (number: Token) => reading.run(number, -1, 'fiat', 'by').some((token) => is(token, 'by'))
  const unclaimedNumbers = reading
    .free('number')
    .filter((number) => !reading.beside(number, 1, 'unit') && !reading.beside(number, -1, 'every'))
  const [sign] = reading.free('above', 'below')
  const side = sign?.kind
  const way = reading.all('move')[0]?.value ?? 'moves'
  const asksPercent =
    !side && unclaimedNumbers.every(isAmount) && defaultOffers.length === 0 && reading.has('move', 'deviation', 'heartbeat')
  const hasCadence = ['every', 'time', 'days', 'cron'].some((slot) => interview.peek(slot))
  const isOpen =
    limit ||
    hints.length > 0 ||
    reading.has('when', 'heartbeat') ||
    (!hasCadence &&
      !waits &&
      (interview.peek('destination') === 'notify' || unclaimedNumbers.length > 0 || reading.slots.get('destination') === 'notify'))
  const stated = parseCondition(reading.slots.get('threshold') ?? '') ?? {}
  const statedNumbers = numbersOf(stated).filter(() => !reading.has('percent'))
  const thresholds = [
    ...statedNumbers,
    ...unclaimedNumbers.filter((number) => !reading.beside(number, 1, 'percent') && !isAmount(number)).map(({ value }) => value),
  ].slice(0, 2)
  const isInclusive = thresholdsOf(stated).some((one) => one.isInclusive) || reading.free('least', 'most').length > 0
  const moreThan = stated.move?.isStrict ? 'more than ' : ''
  const unitless = stated.move?.isAmount && reading.guessed.has('threshold') ? stated.move.size : undefined
  const condition = interview.settle<Condition>(
    {
      id: 'threshold',
      text:
        limit?.text ??
        (asksPercent
          ? 'How large must the move be? Give a percentage such as 2.5%, or an amount such as “by 200”.'
          : 'When should the workflow act? Give a threshold or the size of a move.'),
      offers: [
        ...thresholds.flatMap((line) => ['above', 'below'].map((one) => describeThreshold(one, line, isInclusive))),
        ...(reading.has('move') ? thresholds.map((line) => `${way} by ${moreThan}${line}`) : []),
        ...(unitless ? [`${way} by ${moreThan}${unitless}`, `${way} ${moreThan}${unitless}%`] : []),
        ...(defaultOffers.length > 0 ? defaultOffers : [1, 5, 10].map((percent) => `${way} ${percent}%`)),
        'always',
      ],
      example: asksPercent ? '2.5%' : (defaultOffers[0] ?? 'above 3000'),
      rule: limit?.rule ?? 'Use a form such as “below 2500”, “moves 2%” or “above 4000 or below 3000”.',
      read(text) {
        const isBare = /^-?[\d.,'’ ]+k?%?$/.test(text)
        const amount = typedAmount(text, unit, asksPercent)
        const whole = amount
          ? `${way} by ${amount}`
          : !isBare
            ? text
            : asksPercent || text.endsWith('%')
              ? `${way} ${text.replace('%', '')}%`
              : describeThreshold(side ?? (reading.has('transfer') ? 'above' : ''), text, sign?.isInclusive)
        return [parseCondition(whole)].find((read) => read && (limit?.isValid(read) ?? true))
      },
      format: (chosen) => (numbersOf(chosen).length === 0 && (waits ? 'no threshold' : limit?.always)) || describeCondition(chosen, unit),
    },
    isOpen ? undefined : 'always',
  )
  if (unitless) interview.confirm('threshold', `Is ${unitless} an amount${unit && ` in ${unit}`}, or a percentage?`)
  if (!reading.slots.has('threshold')) {
    const used = unclaimedNumbers.filter(({ value }) => numbersOf(condition).includes(value))
    reading.claim('threshold', [...hints, ...used, ...used.map((number) => reading.beside(number, 1, 'percent'))])
  } else {
    // In “depegs below 0.99” or “drops in Oslo below 5”, the verb adds nothing to the threshold, so it counts as used.
    const redundantMoves = ['moves', condition.move?.way, condition.above && 'rises', condition.below && 'falls']
    const hasOneClause = unclaimedNumbers.length === 0 && !reading.has('or', 'and')
    const moves = reading.free('move').filter(({ value }) => redundantMoves.includes(value))
    // In “runs low, under 25”, the number says what low means.
    const levels = reading.free('vague').filter(({ text }) => (condition.below && LOW.test(text)) || (condition.above && HIGH.test(text)))
    reading.claim('threshold', hasOneClause ? [...reading.free('peg'), ...moves, ...levels] : [])
  }
  return condition
}
