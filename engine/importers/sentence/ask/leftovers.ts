import type { Draft } from '../../draft'
import type { Reading } from '../read/reading'
import { is, type Token } from '../tokens/token'
import { type Interview, oneOf } from './interview'

/** Whether a token carries meaning of its own, unlike connecting words such as “and” or “to”. */
export const carriesMeaning = (token: Token): boolean =>
  !is(token, 'and', 'or', 'when', 'in', 'on', 'at', 'to', 'by', 'for', 'per', 'slash', 'dash', 'every', 'price', 'markets')

/** Groups adjacent tokens into passages of the sentence. */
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

/** Asks the user to confirm that each passage of these tokens may be ignored. There is no graph until then. */
export function confirmIgnoredTokens(
  tokens: readonly Token[],
  interview: Interview,
  reading: Reading,
  sentence: string,
): Draft['notConverted'] {
  return passages(tokens, reading, sentence).map(({ group, id, original }) => {
    const isNegated = group.some((token) => is(token, 'not'))
    const convertsBalance =
      /^(?:balance|transfer)$/.test(reading.slots.get('what') ?? '') && group.some((token) => is(token, 'fiat', 'money'))
    const why = isNegated
      ? 'Without it, the workflow may do the opposite of what you mean.'
      : convertsBalance
        ? 'The amount is compared in its own coin or token, and is not converted to a currency.'
        : reading.has('measure') && group.some(({ text }) => /^(?:will|going|about|tomorrow|tonight|forecast)/i.test(text))
          ? 'A drafted workflow reads the current weather, not a forecast.'
          : 'A draft supports one value, one condition, and a message or a write.'
    interview.settle({
      ...oneOf(id, `“${original}” cannot be used in this workflow. ${why} Rephrase the sentence, or continue without this part.`, {
        leave: `without “${original}”`,
      }),
      about: /\d/.test(original) || group.some((token) => is(token, 'number')) ? 'number' : 'what',
    })
    return { what: `“${original}”`, why, original }
  })
}

/** Accounts for every token that no settled slot uses. Unknown words never block the graph: they are ignored, or asked about beside it. */
export function reportUnusedTokens(
  asked: readonly Token[],
  interview: Interview,
  reading: Reading,
  sentence: string,
): Draft['notConverted'] {
  const rest = reading.tokens.filter(
    (token) => carriesMeaning(token) && !asked.includes(token) && !interview.by(reading.slotOf.get(token) ?? ''),
  )
  const known = rest.filter((token) => !is(token, 'unknown') && !token.mayNameField)
  const left = confirmIgnoredTokens(known, interview, reading, sentence)
  const unknown = passages(
    rest.filter((token) => !known.includes(token)),
    reading,
    sentence,
  )
  if (unknown.length === 0) return left
  const what = unknown.map(({ original }) => `“${original}”`).join(', ')
  const ignoring = (text: string) =>
    oneOf('words', `${text} If that changes what you mean, rephrase the sentence.`, { leave: `ignore ${what}` })
  const doubtful = unknown.flatMap(({ group }) => group).filter(({ isAside }) => !isAside)
  // After a number, an unknown word is most likely its unit: “5 million taka”.
  const unit = doubtful.find((token) => (reading.beside(token, -1, 'number')?.to ?? Number.NaN) >= token.from - 1)
  if (doubtful.length === 0) interview.settle(ignoring(`The draft ignores ${what}.`), 'leave')
  else
    interview.settleLater(
      ignoring(
        `The draft does not recognise ${what}${unit ? ', which may name a unit,' : ''} and ignores ${unknown.length > 1 ? 'them' : 'it'}.`,
      ),
    )
  return [
    ...left,
    { what, why: 'These words were not recognised and are ignored.', original: unknown.map(({ original }) => original).join(' … ') },
  ]
}
