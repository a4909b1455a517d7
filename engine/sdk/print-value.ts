const MAX_WIDTH = 100
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/
/** Control and format characters, line separators and lone surrogates, which an editor would hide or change. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu
const ESCAPES: Record<string, string> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

/** Source code that {@link printValue} prints as it is. */
export class Code {
  constructor(readonly text: string) {}
}

const escapeChar = (char: string): string => ESCAPES[char] ?? `\\u{${char.codePointAt(0)?.toString(16)}}`

/** Prints a string literal. Text with several lines, such as a script, becomes a template literal. */
export function printString(text: string): string {
  if (!text.trim().includes('\n')) return `'${text.replace(/['\\]/g, '\\$&').replace(INVISIBLE, escapeChar)}'`
  return `\`${text.replace(/[`\\]|\$\{/g, '\\$&').replace(INVISIBLE, (char) => (char === '\n' ? char : escapeChar(char)))}\``
}

/** Prints access to a property: `.name` or `['odd name']`. */
export const printMember = (key: string): string => (IDENTIFIER.test(key) ? `.${key}` : `[${printString(key)}]`)

function printKey(key: string): string {
  // A plain `__proto__` key would set the prototype, and a template literal is only a key in brackets.
  if (key === '__proto__' || key.includes('\n')) return `[${printString(key)}]`
  return IDENTIFIER.test(key) ? key : printString(key)
}

/** Prints JSON as a TypeScript expression, on one line if it fits after `used` columns. */
export function printValue(value: unknown, used = 0, indent = ''): string {
  if (value instanceof Code) return value.text
  if (typeof value === 'string') return printString(value)
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const inner = `${indent}  `
  const isList = Array.isArray(value)
  const items = Object.entries(value).map(([key, item]) => {
    const label = isList ? '' : `${printKey(key)}: `
    return label + printValue(item, inner.length + label.length, inner)
  })
  const [open, close] = isList ? '[]' : '{}'
  const line = isList || items.length === 0 ? `${open}${items.join(', ')}${close}` : `{ ${items.join(', ')} }`
  if (items.length === 0 || (used + line.length <= MAX_WIDTH && !line.includes('\n'))) return line
  return `${open}\n${items.map((item) => `${inner}${item},\n`).join('')}${indent}${close}`
}

/** Prints a call after `used` columns. If it does not fit on one line, each argument gets its own. */
export function printCall(callee: string, args: readonly unknown[], used = 0, indent = ''): string {
  const printed = args.map((arg) => printValue(arg, used + callee.length, indent))
  const line = `${callee}(${printed.join(', ')})`
  const objects = args.filter((arg) => typeof arg !== 'string')
  if (objects.length < 2 || (used + line.length <= MAX_WIDTH && !line.includes('\n'))) return line
  const inner = `${indent}  `
  return `${callee}(\n${args.map((arg) => `${inner}${printValue(arg, inner.length, inner)},\n`).join('')}${indent})`
}
