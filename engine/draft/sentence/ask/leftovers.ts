import type { Draft } from '../../draft'
import type { Reading } from '../read/reading'
import { is, type Token } from '../tokens/token'
import { type Interview, oneOf } from './interview'

/** False for words that only join others. */
export const carriesMeaning = (token: Token): boolean =>
  !is(token, 'and', 'or', 'when', 'in', 'on', 'at', 'to', 'by', 'for', 'per', 'slash', 'dash', 'every', 'price', 'markets')

/** Tokens that follow one another, as they stand in the sentence. */
function passages(tokens: readonly Token[], reading: Reading, sentence: string) {
  const meaningful = reading.tokens.filter(carriesMeaning)
  const groups: Token[][] = []
  for (const token of tokens) {
    const group = groups.at(-1)
    if (group && group.at(-1) === meaningful[meaningful.indexOf(token) - 1]) group.push(token)
    else groups.push([token])
  }
  return groups.map((group) => ({ group, id: `rest-${group[0]?.from}`, original: sentence.slice(group[0]?.from, group.at(-1)?.to) }))
}

/** Has the person leave out each passage of these tokens. Until then there is no graph. */
export function askToLeave(tokens: readonly Token[], interview: Interview, reading: Reading, sentence: string): Draft['notConverted'] {
  return passages(tokens, reading, sentence).map(({ group, id, original }) => {
    const denies = group.some((token) => is(token, 'not'))
    const convertsBalance = reading.slots.get('what') === 'balance' && group.some((token) => is(token, 'fiat', 'money'))
    const why = denies
      ? 'Without it the workflow may do the opposite of what you mean.'
      : convertsBalance
        ? 'A balance is compared in its own coin or token, and is not converted to a currency.'
        : 'A sentence gives one value, one condition, and a message or a write.'
    interview.settle({
      ...oneOf(id, `“${original}” has no place in this workflow. ${why} Say it another way, or go on without it?`, {
        leave: `without “${original}”`,
      }),
      about: /\d/.test(original) || group.some((token) => is(token, 'number')) ? 'number' : 'what',
    })
    return { what: `“${original}”`, why, original }
  })
}

/** Asks about every token that no settled slot accounts for. Only beside words that the rules do not know may a graph stand meanwhile. */
export function askAboutRest(asked: readonly Token[], interview: Interview, reading: Reading, sentence: string): Draft['notConverted'] {
  const rest = reading.tokens.filter(
    (token) => carriesMeaning(token) && !asked.includes(token) && !interview.by(reading.slotOf.get(token) ?? ''),
  )
  // Behind a number, an unknown word is most likely its unit: “5 million taka”.
  const mayWait = (token: Token) =>
    is(token, 'unknown') && reading.beside(token, -1, 'number')?.to !== token.from - (sentence[token.from - 1] === ' ' ? 1 : 0)
  const left = askToLeave(
    rest.filter((token) => !mayWait(token)),
    interview,
    reading,
    sentence,
  )
  const unknown = passages(rest.filter(mayWait), reading, sentence).map(({ original }) => original)
  if (unknown.length === 0) return left
  const what = unknown.map((words) => `“${words}”`).join(', ')
  interview.settleLater(
    oneOf('words', `Not understood: ${what}. Is the workflow right without it? If not, say it another way.`, { leave: `without ${what}` }),
  )
  return [...left, { what, why: 'The rules do not know these words.', original: unknown.join(' … ') }]
}
