import { is, type Token } from './token'

/** The start of a clause that gives a reason or purpose. */
const REASON =
  /\b(?:because|so that|so (?:i|we) (?:can|could|know|do)|weil|damit|parce que?|pour que|porque|para que|perch[eé]|omdat|zodat)(?!\p{L})/iu
/** Words that introduce what a message is about, not who gets it. */
const TOPIC = /\b(?:about|of|with|regarding)\b/i
const DETERMINER = /\b(?:the|my|our|this|that|any)\b/i
const POSSESSIVE = /\b(?:my|our|mein\w*|unser\w*|m[ao]n?|mes|notre|mis?|nuestr\w+|mi[oa]|nostr\w|mijn|onze|meu|minha|noss\w+)\b/i

/** Joins a closing reason, such as “so I can buy the dip”, into one ignored token. A clause that holds a setting is left as it is. */
export function joinReason(tokens: readonly Token[], sentence: string): readonly Token[] {
  const from = REASON.exec(sentence)?.index ?? 0
  const clause = tokens.filter((token) => token.from >= from)
  const to = clause.at(-1)?.to
  const isProse = (token: Token) =>
    is(
      token,
      'filler',
      'one',
      'unknown',
      'beyond',
      'not',
      'move',
      'vague',
      'tell',
      'watch',
      'and',
      'to',
      'in',
      'on',
      'at',
      'for',
      'price',
      'other',
    )
  if (from === 0 || to === undefined || !clause.every(isProse) || /\d/.test(sentence.slice(from))) return tokens
  return [...tokens.slice(0, -clause.length), { kind: 'unknown', value: '', text: sentence.slice(from, to), from, to, isAside: true }]
}

/** Rereads a first word that has its everyday meaning there: the verb in “drop a note” or “text Telegram”, or the greeting “Morning!”. */
export function markOpening(tokens: readonly Token[], sentence: string): readonly Token[] {
  const [first, ...rest] = tokens
  if (!first) return tokens
  const object = rest.find((token) => !is(token, 'filler', 'one', 'on'))
  const sends = (is(first, 'move') && is(rest[0], 'one')) || (is(first, 'unsent') && /^text$/i.test(first.text) && is(object, 'channel'))
  if (sends && is(object, 'tell', 'channel')) return [{ ...first, kind: 'tell', value: '' }, ...rest]
  return is(first, 'daytime') && sentence[first.to] === '!' ? rest : tokens
}

/**
 * Marks the unknown words that can be ignored, judged by their position: a greeting, the name of a recipient or wallet, or a purpose such as “for
 * my vault”. An unknown word next to the value, the condition or the schedule may change them, so it is asked about. Expects no fillers.
 */
export function markAsides(tokens: readonly Token[], sentence: string): Token[] {
  const isKnown = (token: Token) => !is(token, 'unknown')
  return tokens.map((token, at) => {
    // A ticker or a symbol is never ignored.
    if (isKnown(token) || !/^\p{L}\p{Ll}*$/u.test(token.text)) return token
    const before = tokens.slice(0, at).findLast(isKnown)
    const [after, second] = tokens.slice(at + 1).filter(isKnown)
    const next = is(after, 'on', 'to', 'in') && is(second, 'channel') ? second : after
    const lead = sentence.slice(before?.to ?? 0, token.from)
    const trail = sentence.slice(token.to, next?.from)
    const endsClause = next === undefined || is(next, 'tell', 'channel', 'when') || /[,:;!.]/.test(trail)
    // An adverb after the verb says how or when: “tell me fortnightly”.
    const isAdverb = /(?:ly|mente?|lich|lijks?)$/i.test(token.text)
    // In “suppress the Slack alert”, the first word is the verb, and the message is its object.
    const isOrder =
      /^\s+(?:me|us)\b/i.test(sentence.slice(next?.to)) || (is(next, 'tell') && !/s$/i.test(next?.text ?? '') && !DETERMINER.test(trail))
    const isVerb = is(next, 'tell', 'channel') && !isOrder && !isAdverb && !/[,:;!.]/.test(trail)
    // In “suspend writing when status is HALTED”, the first word reverses the state.
    const leadsAction = is(next, 'watch', 'write', 'call') && !tokens.some((other) => is(other, 'state'))
    const isGreeting = before === undefined && next !== undefined && !isVerb && (endsClause || leadsAction)
    const isRecipient = is(before, 'tell', 'channel') && endsClause && !isAdverb && !TOPIC.test(lead)
    const isPurpose = is(before, 'for') && POSSESSIVE.test(lead) && (endsClause || is(next, 'every', 'often'))
    const isSignOff = before !== undefined && next === undefined && /[,;!?.]/.test(lead) && !isAdverb
    const isLabel =
      POSSESSIVE.test(lead) && (is(after, 'address', 'url', 'sender', 'recipient') || /^(?:wallet|account)$/i.test(after?.text ?? ''))
    return isLabel || isGreeting || isRecipient || isPurpose || isSignOff ? { ...token, isAside: true } : token
  })
}
