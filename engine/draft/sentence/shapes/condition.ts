import { canonicalDecimal } from '../../../../bricks/kit'
import { readTyped } from '../ask/typed'
import type { Condition, Drafting } from './drafting'

const NUMBER = String.raw`(?:0|[1-9]\d{0,29})(?:\.\d{1,30})?`
const PLAIN = new RegExp(`^(?:(moves|rises|falls) (${NUMBER})%|(?:above (-?${NUMBER}))?(?:(?:^| or )below (-?${NUMBER}))?)$`)

/** A condition as the rules write it, or as a person types it. */
export function parseCondition(text: string): Condition | undefined {
  if (text === 'always') return {}
  const [whole, way, percent, above, below] = PLAIN.exec(text) ?? PLAIN.exec(readTyped('threshold', text) ?? '') ?? []
  if (!whole || Number(above) <= Number(below)) return undefined
  if (way && percent) return { move: { way, percent: canonicalDecimal(percent) } }
  return { above: above && canonicalDecimal(above), below: below && canonicalDecimal(below) }
}

/** The numbers in a condition. */
export const numbersOf = ({ above, below, move }: Condition): string[] =>
  [above, below, move?.percent].filter((number) => number !== undefined)

/** A condition in words. */
export function sayCondition({ above, below, move }: Condition): string {
  if (move) return move.percent === '0' ? `${move.way} at all` : `${move.way} ${move.percent}\u00a0%`
  return [above && `above ${above}`, below && `below ${below}`].filter(Boolean).join(' or ') || 'at every run'
}

/** Settles when something happens. It is asked for wherever the sentence hints at a condition and gives none. */
export function settleCondition(
  { interview, reading }: Drafting,
  usual: string[],
  limit?: { rule: string; holds(condition: Condition): boolean },
): Condition {
  const hints = reading.free('move', 'above', 'below', 'reach', 'vague', 'deviation', 'peg', 'outside')
  const loose = reading.free('number').filter((number) => !reading.beside(number, 1, 'unit'))
  const side = reading.free('above', 'below')[0]?.kind
  const way = reading.all('move')[0]?.value ?? 'moves'
  const asksPercent = !side && loose.length === 0 && usual.length === 0 && reading.has('move', 'deviation', 'heartbeat')
  const hasCadence = ['every', 'time', 'days', 'cron'].some((slot) => interview.peek(slot))
  const isOpen =
    limit ||
    hints.length > 0 ||
    reading.has('when', 'heartbeat') ||
    (!hasCadence && (interview.peek('destination') === 'notify' || loose.length > 0 || reading.slots.get('destination') === 'notify'))
  const said = numbersOf(parseCondition(reading.slots.get('threshold') ?? '') ?? {}).filter(() => !reading.has('percent'))
  const lines = [...said, ...loose.filter((number) => !reading.beside(number, 1, 'percent')).map(({ value }) => value)].slice(0, 2)
  const condition = interview.settle<Condition>(
    {
      id: 'threshold',
      text: asksPercent ? 'By how much, in percent?' : 'When? Give a line to cross, or a move in percent.',
      offers: [
        ...lines.flatMap((line) => [`above ${line}`, `below ${line}`]),
        ...(usual.length > 0 ? usual : [1, 5, 10].map((percent) => `${way} ${percent}%`)),
        'always',
      ],
      example: asksPercent ? '2.5%' : (usual[0] ?? 'above 3000'),
      rule: limit?.rule ?? 'Write it like “below 2500”, “moves 2%” or “above 4000 or below 3000”.',
      read(text) {
        const isBare = /^-?[\d.,'’ ]+k?%?$/.test(text)
        const whole = !isBare ? text : asksPercent || text.endsWith('%') ? `${way} ${text.replace('%', '')}%` : `${side ?? ''} ${text}`
        return [parseCondition(whole)].find((read) => read && (limit?.holds(read) ?? true))
      },
      say: sayCondition,
    },
    isOpen ? undefined : 'always',
  )
  if (!reading.slots.has('threshold')) {
    const used = loose.filter(({ value }) => numbersOf(condition).includes(value))
    reading.claim('threshold', [...hints, ...used, ...used.map((number) => reading.beside(number, 1, 'percent'))])
  } else {
    // “depegs below 0.99”, “drops in Oslo below 5”: the number says how much.
    const echoes = ['moves', condition.move?.way, condition.above && 'rises', condition.below && 'falls']
    const hasOneClause = loose.length === 0 && !reading.has('or', 'and')
    reading.claim(
      'threshold',
      hasOneClause ? [...reading.free('peg'), ...reading.free('move').filter(({ value }) => echoes.includes(value))] : [],
    )
  }
  return condition
}
