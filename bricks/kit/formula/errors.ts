import { Fault } from '..'
import { NUMBER_TYPE } from './decimal-type'

/** Converts a cel-js error to a message in the product’s terms and an offset in the user’s original formula. */
export function describeError(error: unknown, originalOffset: (offset: number) => number): [string, number] {
  if (!(error instanceof Error)) return ['The formula cannot be read', 0]
  const summary = 'summary' in error && typeof error.summary === 'string' ? error.summary : (error.message.split('\n')[0] ?? '')
  const range: unknown = 'range' in error ? error.range : undefined
  const start = typeof range === 'object' && range !== null && 'start' in range && typeof range.start === 'number' ? range.start : 0
  return [readable(summary), originalOffset(start)]
}

/** Rewrites the type names and messages of cel-js in the product’s terms. */
export const readable = (text: string): string =>
  text
    .replaceAll('AsciiPinned(', 'Ascii(')
    .replaceAll(NUMBER_TYPE, 'number')
    .replaceAll(/\bstring\b/g, 'text')
    .replace(/^no such overload: (.*)$/, 'These do not go together: $1')
    .replace(/^Unexpected token: EOF$/, 'The formula ends too early')

/** Builds the Fault for an error in a formula. Its message shows the line with a caret under `offset`. */
export function badFormula(expression: string, message: string, offset: number, cause?: unknown): Fault {
  const before = expression.slice(0, offset)
  const lineStart = before.lastIndexOf('\n') + 1
  const line = expression.slice(lineStart).split('\n')[0] ?? ''
  return new Fault('bad_formula', `${message}\n  ${line}\n  ${' '.repeat(offset - lineStart)}^`, {
    remedy: 'Write a formula such as price * 1.02 or a > 3.',
    cause,
  })
}
