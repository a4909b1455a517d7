import type { Json } from '../json/json'
import { withOrder } from '../json/key-order'
import { afterAssignment, locateJson } from './locate-json'
import {
  decimalComma,
  type JsonSyntaxProblem,
  mistakeAfter,
  mistakeAtEnd,
  mistakeAtStart,
  mistakeInName,
  mistakeInNumber,
  mistakeInValue,
} from './mistakes'
import { positionAt, TextFault } from './position'
import { closersOf, straightQuote } from './quotes'

/** How the parser handles number literals, duplicate keys and nesting depth. */
export interface JsonRules {
  number(literal: string, at: number): Json
  repeated(name: string, at: number, values: readonly [Json, Json]): void
  maxDepth: number
  /** Called after each value has been read. */
  located?(span: JsonSpan): void
}

/** Where a value is in the text. `key` is its name or index in its parent, and the top level has the depth 0. */
export interface JsonSpan {
  key: string
  depth: number
  from: number
  to: number
}

// Matches any Unicode white space, and the invisible formatting characters that documents insert.
const BLANK = /[\s\u0085\u00ad\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]*/y
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\p{L}\d_$.])/uy
const WORD = /[\p{L}_$][\p{L}\d_$-]*/uy
const LONG_NUMBER = /[-+]?[\d.][\p{L}\d_$.]*(?:(?<=[eE])[+-]\d+)?/uy
const KEYWORDS = new Map<string, Json>([
  ['true', true],
  ['false', false],
  ['null', null],
  // Python’s spellings of the same literals.
  ['True', true],
  ['False', false],
  ['None', null],
])
const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\', '/': '/', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }

/** A lenient recursive-descent parser for one complete JSON text. */
export class JsonReader {
  private at = 0
  private depth = 0
  private readonly end: number

  constructor(
    private readonly text: string,
    private readonly rules: JsonRules,
  ) {
    const block = locateJson(text)
    this.at = block.from
    this.end = block.to
  }

  /** @throws {TextFault} `not_json`, `too_deep`. */
  read(): Json {
    this.skip()
    this.at = afterAssignment(this.text, this.at)
    this.skip()
    const start = mistakeAtStart(this.text.slice(0, this.end), this.at)
    if (start) this.fail(start)
    const from = this.at
    const value = this.value(from)
    this.locate('', from)
    this.skip()
    if (this.char() === ';') this.at++
    this.skip()
    if (this.at < this.end) this.fail(mistakeAtEnd(this.text, this.at))
    return value
  }

  fail({ what, remedy }: JsonSyntaxProblem, at = this.at, code = 'not_json'): never {
    throw new TextFault(code, positionAt(this.text, at), { what, remedy })
  }

  private locate(key: string | number, from: number): void {
    this.rules.located?.({ key: String(key), depth: this.depth, from, to: this.at })
  }

  private char(): string | undefined {
    return this.at < this.end ? this.text[this.at] : undefined
  }

  /** Skips white space and comments. */
  private skip(): void {
    for (;;) {
      const code = this.text.charCodeAt(this.at)
      if (code > 0x20 && code < 0x7f && code !== 0x2f && code !== 0x23) return
      BLANK.lastIndex = this.at
      BLANK.test(this.text)
      this.at = Math.min(BLANK.lastIndex, this.end)
      const two = this.text.slice(this.at, this.at + 2)
      if (this.at === this.end || !(two === '//' || two === '/*' || two.startsWith('#'))) return
      this.at = two === '/*' ? this.endOfComment() : this.endOfLine()
    }
  }

  private endOfLine(): number {
    const length = this.text.slice(this.at, this.end).search(/[\r\n\u2028\u2029]/)
    return length < 0 ? this.end : this.at + length
  }

  private endOfComment(): number {
    const end = this.text.indexOf('*/', this.at + 2)
    if (end < 0) this.fail({ what: 'this comment is not closed.', remedy: 'Write */ where it ends.' })
    return end + 2
  }

  /** Parses a value. `opener` is the offset of the enclosing bracket, for the error message if the text ends early. */
  private value(opener: number): Json {
    const char = this.char()
    if (char === undefined) return this.cutOff(opener)
    if (char === '{') return this.nested(() => this.object())
    if (char === '[') return this.nested(() => this.list())
    if (closersOf(char) !== undefined) return this.string()
    const number = this.match(NUMBER)
    if (number !== undefined) {
      this.at += number.length
      return this.rules.number(number, this.at - number.length)
    }
    const word = this.match(WORD)
    const known = word === undefined ? undefined : KEYWORDS.get(word)
    if (word === undefined || known === undefined) {
      const long = this.match(LONG_NUMBER)
      return this.fail((long === undefined ? undefined : mistakeInNumber(long)) ?? mistakeInValue(this.text, this.at))
    }
    this.at += word.length
    return known
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at
    return pattern.exec(this.text)?.[0]
  }

  private nested<T>(work: () => T): T {
    if (++this.depth > this.rules.maxDepth)
      this.fail(
        { what: `the JSON is nested more than ${this.rules.maxDepth} levels deep here.`, remedy: 'Reduce the nesting.' },
        this.at,
        'too_deep',
      )
    const value = work()
    this.depth--
    return value
  }

  private cutOff(opener: number): never {
    const { line } = positionAt(this.text, opener)
    const bracket = this.text[opener] ?? ''
    return this.fail({
      what: /[[{]/.test(bracket) ? `the text ends before the “${bracket}” of line ${line} is closed.` : 'the text ends too early.',
      remedy: 'Save or copy the complete file again.',
    })
  }

  private list(): Json[] {
    const opener = this.at++
    const items: Json[] = []
    for (;;) {
      this.skip()
      if (this.closes(']', opener)) return items
      const from = this.at
      items.push(this.value(opener))
      this.locate(items.length - 1, from)
      this.comma(']', opener)
    }
  }

  private object(): Record<string, Json> {
    const opener = this.at++
    const fields: Record<string, Json> = {}
    const names = new Set<string>()
    for (;;) {
      this.skip()
      if (this.closes('}', opener)) return withOrder(fields, [...names])
      const start = this.at
      const name = this.name()
      this.skip()
      if (this.char() === undefined) this.cutOff(opener)
      if (this.char() !== ':') this.fail(mistakeAfter(this.text, this.at, 'colon'))
      this.at++
      this.skip()
      const from = this.at
      const value = this.value(opener)
      this.locate(name, from)
      const known = Object.hasOwn(fields, name) ? fields[name] : undefined
      if (known !== undefined) this.rules.repeated(name, start, [known, value])
      if (name === '__proto__') Object.defineProperty(fields, name, { value, writable: true, enumerable: true, configurable: true })
      else fields[name] = value
      names.add(name)
      this.comma('}', opener)
    }
  }

  private closes(bracket: string, opener: number): boolean {
    if (this.char() === undefined) this.cutOff(opener)
    if (this.char() !== bracket) return false
    this.at++
    return true
  }

  /** Consumes the comma after an item. A closing bracket is accepted instead, but not consumed. */
  private comma(bracket: string, opener: number): void {
    this.skip()
    const char = this.char()
    if (char === undefined) this.cutOff(opener)
    if (char === ',') this.at++
    else if (char !== bracket) this.fail(mistakeAfter(this.text, this.at, 'comma'))
  }

  private name(): string {
    if (closersOf(this.char()) !== undefined) return this.string()
    const word = this.match(WORD)
    if (word === undefined) this.fail(decimalComma(this.text, this.at) ?? mistakeInName(this.text, this.at))
    this.at += word.length
    return word
  }

  private string(): string {
    const start = this.at
    const closers = closersOf(this.char()) ?? ''
    const isCurly = closers.length > 1
    let read = ''
    let from = ++this.at
    for (;;) {
      const char = this.char()
      if (char === undefined || char === '\n' || char === '\r')
        return this.fail(
          {
            what: 'the string that begins here has no closing quote on its line.',
            remedy: 'Add the quote. Write \\n for a line break inside a string.',
          },
          start,
        )
      if (closers.includes(char)) {
        read += this.text.slice(from, this.at++)
        return read
      }
      const straight = isCurly ? straightQuote(char) : undefined
      if (char === '\\' || straight !== undefined) {
        read += this.text.slice(from, this.at) + (straight ?? this.escape())
        from = ++this.at
      } else if (char < ' ') {
        const code = char.charCodeAt(0).toString(16).padStart(4, '0')
        this.fail({
          what: `a string contains the control character U+${code.toUpperCase()}.`,
          remedy: `Write ${char === '\t' ? '\\t' : `\\u${code}`} for it, or remove it.`,
        })
      } else this.at++
    }
  }

  /** Decodes an escape sequence, leaving `at` on its last character for the caller to skip. */
  private escape(): string {
    const char = this.text[this.at + 1] ?? ''
    const code = /^u[\da-fA-F]{4}/.exec(this.text.slice(this.at + 1, this.at + 6))?.[0]
    const read = code === undefined ? (ESCAPES[char] ?? straightQuote(char)) : String.fromCharCode(Number.parseInt(code.slice(1), 16))
    if (read === undefined) this.fail({ what: `“\\${char}” is not a valid JSON escape sequence.`, remedy: 'Write \\\\ for a backslash.' })
    this.at += code?.length ?? 1
    return read
  }
}
