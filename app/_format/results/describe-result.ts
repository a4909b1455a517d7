import { shortenId } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import type { Output } from '@/bricks/kit'
import { type PaymentRow, tokensOf, totalOf } from './payments'

/** What became of an output. `skipped`: it was not needed, as for a paid id. A dry run has only `would` and `would_fail`. */
export type OutputState = PaymentRow['state']

/** An output with what became of it. `coin` is the symbol of its chain’s coin, and `symbol` that of a paid token. */
export type ResultPart = Output & {
  state: OutputState
  coin?: string
  symbol?: string | undefined
  id?: string | undefined
  note?: string | undefined
}

type Tokens = ReturnType<typeof tokensOf>

const STATES: readonly OutputState[] = ['done', 'would', 'pending', 'failed', 'would_fail', 'skipped']

const VERBS = {
  call: { done: 'Called', pending: 'Calling' },
  send: { done: 'Sent', pending: 'Sending' },
  store: { done: 'Stored', pending: 'Storing' },
  answer: { done: 'Answered', pending: 'Answering' },
  write: { done: 'Wrote', pending: 'Writing' },
  pay: { done: 'Paid', pending: 'Paying' },
} as const

const MAX_NAMED_ACTIONS = 3

function inTense(verb: keyof typeof VERBS, state: OutputState): string {
  const auxiliary = { would: 'Would', would_fail: 'Would fail to', failed: 'Did not', skipped: 'Did not need to' }
  return state === 'done' || state === 'pending' ? VERBS[verb][state] : `${auxiliary[state]} ${verb}`
}

const count = (n: number, one: string, many = `${one}s`): string => `${n.toLocaleString('en-US')} ${n === 1 ? one : many}`

function describeValues(parts: readonly ResultPart[], state: OutputState): string {
  const amounts = new Set(parts.map((part) => (part.kind === 'value' ? part.amount : undefined)))
  const [amount] = amounts
  const subject = amounts.size === 1 && amount !== undefined ? formatNumber(amount) : count(parts.length, 'value')
  if (state === 'skipped') return `${subject} ignored as outdated`
  return state === 'done' ? `${subject} written` : `${inTense('write', state)} ${subject}`
}

function describePayments(parts: readonly ResultPart[], state: OutputState, isAlone: boolean, tokens: Tokens): string {
  const rows = paymentRowsOf(parts).filter(({ amount }) => amount !== undefined)
  if (state === 'skipped') return `${rows.length === parts.length ? count(rows.length, 'payment') : 'Payments'} skipped as already settled`
  if (rows.length < parts.length) {
    if (state === 'failed' && isAlone) return describeNothing({ kind: 'payment' })
    const isCounted = parts.every(({ id, note }) => id !== undefined || note !== undefined)
    return `${inTense('pay', state)} ${isCounted ? count(parts.length, 'item') : 'some items'}`
  }
  const recipients = new Set(rows.map(({ recipient = '' }) => recipient))
  const [first = ''] = recipients
  const to = recipients.size === 1 ? shortenId(first, 6, 4) : count(recipients.size, 'address', 'addresses')
  return `${inTense('pay', state)} ${totalOf(rows, tokens)} to ${to}`
}

function describeActions(parts: readonly ResultPart[], state: OutputState): string[] {
  const phrases = parts.flatMap((part) => (part.kind === 'action' ? `${inTense(part.verb, state)} ${part.object}` : []))
  const distinct = [...new Set(phrases)].map((phrase) => {
    const times = phrases.filter((other) => other === phrase).length
    return times === 1 ? phrase : `${phrase} ${count(times, 'time')}`
  })
  const more = distinct.length - MAX_NAMED_ACTIONS
  return more > 0 ? [...distinct.slice(0, MAX_NAMED_ACTIONS - 1), `${distinct[MAX_NAMED_ACTIONS - 1]}, and ${more} more`] : distinct
}

/**
 * Says in one line what became of a run’s outputs: first its payments, then its values, then all else.
 * @example describeResult([{ kind: 'value', amount: '2650.28', state: 'done' }]) // '2,650.28 written'
 */
export function describeResult(parts: readonly ResultPart[]): string {
  const phrasesOf = (kind: Output['kind'], describe: (same: ResultPart[], state: OutputState, isAlone: boolean) => string | string[]) => {
    const ofKind = parts.filter((part) => part.kind === kind)
    return STATES.flatMap((state) => {
      const same = ofKind.filter((part) => part.state === state)
      return same.length === 0 ? [] : describe(same, state, same.length === ofKind.length)
    })
  }
  const tokens = tokensOf(paymentRowsOf(parts))
  const payments = phrasesOf('payment', (same, state, isAlone) => describePayments(same, state, isAlone, tokens))
  return [...payments, ...phrasesOf('value', describeValues), ...phrasesOf('action', describeActions)].join(' · ')
}

/** Says that a run did not get as far as an output of this kind. */
export function describeNothing(output: Output): string {
  const done = output.kind === 'action' ? VERBS[output.verb].done.toLowerCase() : { value: 'written', payment: 'paid' }[output.kind]
  return `Nothing was ${done}`
}

/** Returns a row for each payment of which anything is known. */
export const paymentRowsOf = (parts: readonly ResultPart[]): PaymentRow[] =>
  parts.flatMap((part) => {
    if (part.kind !== 'payment') return []
    const { payment, id, note, state, symbol, coin = 'coins' } = part
    return payment || id !== undefined || note !== undefined ? [{ id, note, state, coin, ...payment, ...(symbol && { symbol }) }] : []
  })
