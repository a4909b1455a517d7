import { parse } from 'lossless-json'
import { Fault } from '../fault'
import { type Json, parseLossless } from '../json/json'
import { positionAt } from './position'

const COMMENTS = /^(?:\s|(?:\/\/|#)[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*/
const OPENING = /^(?:\{\s*(?:["'}/#]|\w+\s*:)|\[\s*(?:[[{"'\]/#]|-?(?:\d[\d.]*|NaN|Infinity)\s*[,\]]))/

/** Whether a text is meant as a JSON object or list, even if it begins with a comment or is not valid. */
export const startsLikeJson = (text: string): boolean => OPENING.test(text.slice(0, 4000).replace(COMMENTS, ''))

/**
 * Like {@link parseLossless}, but for JSON with a mistake, the fault’s remedy names its place and says how to correct it.
 * @throws {Fault} `not_json`, `too_deep`.
 */
export function parseResponse(text: string): Json {
  try {
    return parseLossless(text)
  } catch (cause) {
    if (!(cause instanceof Fault) || cause.code !== 'not_json') throw cause
    const remedy = describeJsonMistake(text)
    throw remedy ? new Fault(cause.code, cause.message, { remedy, retry: cause.retry, cause }) : cause
  }
}

/** Says where a text that is meant as JSON is invalid, and what to do. It quotes no data, which may hold a part of a secret. */
export function describeJsonMistake(response: string): string | undefined {
  const text = response.replace(/^\ufeff/, '')
  const error = startsLikeJson(text) ? syntaxErrorOf(text) : undefined
  const position = /at position (\d+)$/.exec(error ?? '')?.[1]
  if (error === undefined || position === undefined) return undefined
  const say = (at: number, mistake: string) => {
    const { line, column } = positionAt(text, at)
    return `Line ${line}, column ${column}: ${mistake}`
  }
  const at = Number(position)
  const [before, rest] = [text.slice(0, at).trimEnd(), text.slice(at, at + 12)]
  if (error.startsWith('Duplicate key')) return say(at, 'this name appears twice in one object. Remove one of them in the source.')
  if (rest === '') return say(at, 'the JSON ends before it is complete. Check whether the source has cut it off.')
  if (/^(?:\/[/*]|#)/.test(rest)) return say(at, 'JSON cannot have a comment. Remove it in the source.')
  if (/^[\]}]/.test(rest) && before.endsWith(','))
    return say(before.length - 1, 'JSON cannot have a comma after the last item. Remove it in the source.')
  const word = /^(?:nan|inf|infinity|undefined|none)\b/i.exec(rest)?.[0]
  if (word) return say(at, `${word} is not a valid JSON value. Write a finite number or null in the source.`)
  return say(at, 'the JSON is invalid here. Check its quotes, commas and brackets in the source.')
}

/** The library’s errors are the same on every version of Node.js, unlike those of `JSON.parse`. */
function syntaxErrorOf(text: string): string | undefined {
  try {
    parse(text)
    return undefined
  } catch (error) {
    return error instanceof SyntaxError ? error.message : undefined
  }
}
