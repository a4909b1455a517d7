import type { z } from 'zod'

type Issue = z.core.$ZodIssue

const KINDS: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  tuple: 'a list',
  object: 'an object of names and values',
  record: 'an object of names and values',
}

const FORMATS: Readonly<Record<string, string>> = { url: 'a URL', email: 'an email address' }

/** How zod’s own messages start. A build that leaves out zod’s locales says only “Invalid input”. */
const DEFAULT_MESSAGE = /^(?:Invalid (?:input|option|string|number|key|value|URL|email)\b|Too (?:small|big)\b|Unrecognized key)/

/** Joins words as in “a, b or c”. */
export const listWords = (words: readonly string[], last: 'and' | 'or'): string =>
  [words.slice(0, -1).join(', '), ...words.slice(-1)].filter(Boolean).join(` ${last} `)

/**
 * Says what a schema expects where it found an issue. A message that the schema itself gives is kept, and zod’s default ones never appear.
 * `given` is false for a missing setting.
 */
export function describeSchemaIssue(issue: Issue, given: boolean): string {
  if (!DEFAULT_MESSAGE.test(issue.message)) return issue.message
  switch (issue.code) {
    case 'invalid_type':
      return `${given ? '' : 'This setting is required. '}Enter ${KINDS[issue.expected] ?? 'a value of another type'}.`
    case 'invalid_value':
      return issue.values.length === 1 ? `Enter ${String(issue.values[0])}.` : `Choose ${listWords(issue.values.map(String), 'or')}.`
    case 'too_small':
      return bound(issue.origin, issue.inclusive === false ? 'more than' : 'at least', issue.minimum)
    case 'too_big':
      return bound(issue.origin, issue.inclusive === false ? 'less than' : 'at most', issue.maximum)
    case 'not_multiple_of':
      return `Enter a multiple of ${issue.divisor}.`
    case 'invalid_format':
      return `Enter ${FORMATS[issue.format] ?? (issue.pattern ? `text that matches ${issue.pattern}` : 'text in the required format')}.`
    case 'unrecognized_keys':
      return `Remove ${listWords(
        issue.keys.slice(0, 5).map((key) => `“${key.slice(0, 60)}”`),
        'and',
      )}, or correct the spelling.`
    case 'invalid_key':
      return issue.issues[0] ? describeSchemaIssue(issue.issues[0], true) : 'Use another name.'
    case 'invalid_union':
      return describeAlternatives(issue.errors.flatMap(([first]) => first ?? []))
    default:
      return 'Enter another value.'
  }
}

/** Joins what each alternative of a union expects into one sentence. */
function describeAlternatives(issues: readonly Issue[]): string {
  const expected = issues.map((issue) => {
    const sentence = describeSchemaIssue(issue, true).replace(/\.$/, '')
    return issue.path.length === 0 ? sentence : `Correct “${issue.path.join('.')}” (${lowerFirst(sentence)})`
  })
  const [first = 'Enter one of the allowed values', ...others] = new Set(expected)
  if ([first, ...others].every((one) => one.startsWith('Enter ')))
    return `${listWords([first, ...others.map((one) => one.slice('Enter '.length))], 'or')}.`
  return `${[first, ...others.map(lowerFirst)].join(', or ')}.`
}

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1)

const LENGTH_UNITS: Readonly<Record<string, string>> = { string: 'character', array: 'entry' }

function bound(origin: string, side: string, limit: number | bigint): string {
  const one = LENGTH_UNITS[origin]
  const unit = one === undefined ? '' : ` ${limit === 1 ? one : `${one}s`.replace('ys', 'ies')}`
  return `Enter ${side} ${limit.toLocaleString('en-US')}${unit}.`
}
