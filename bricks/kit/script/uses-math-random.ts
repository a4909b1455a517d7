// Matches one token: a comment, a string, a word, white space or a single other character. Regular expressions are matched separately,
// because a slash after a value is a division.
const TOKEN =
  // biome-ignore lint/plugin: The interpreter’s own tables decide which letters a script may use.
  /(?<idle>\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$))|(?<text>"(?:[^"\\\n]|\\[\s\S])*"?|'(?:[^'\\\n]|\\[\s\S])*'?)|(?<word>[\p{L}_$][\p{L}\p{N}_$]*)|(?<space>\s+)|(?<sign>[\s\S])/uy
const REGEX = /\/(?:[^/\\\n[]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\/[a-z]*/y
const BEFORE_REGEX = /^(?:return|typeof|case|in|of|delete|void|throw|new|else|do|[([{,;:?=!&|+\-*%~^<>])$/

/**
 * Whether a script reads `Math.random`, by dot notation, bracket notation or destructuring. Mentions in comments, strings and types do not
 * count.
 */
export function usesMathRandom(code: string): boolean {
  const tokens = tokenize(code)
  return tokens.some((token, at) => {
    if (token !== 'Math') return false
    const [first, second, third] = tokens.slice(at + 1, at + 4)
    if (first === '.' && second === 'random') return tokens[at - 1] !== '.' || isGlobal(tokens[at - 2])
    if (first === '?' && second === '.') return third === 'random' || (third === '[' && isRandom(tokens[at + 4]))
    if (first === '[') return isRandom(second)
    // Matches destructuring, as in `const { random } = Math`.
    return tokens[at - 1] === '=' && tokens[at - 2] === '}' && tokens.slice(tokens.lastIndexOf('{', at), at).includes('random')
  })
}

const isGlobal = (token: string | undefined): boolean => token === 'globalThis'
const isRandom = (token: string | undefined): boolean => token !== undefined && /^["'`]random["'`]$/.test(token)

/** Tokenizes a script, dropping comments and regular expressions. The `${…}` parts of a template literal count as code. */
function tokenize(code: string): string[] {
  const tokens: string[] = []
  /** The stack of open brackets. A template literal’s `${` is recorded as “`”. */
  const open: string[] = []
  let at = 0
  while (at < code.length) {
    const previousToken = tokens.at(-1)
    if (code[at] === '`' || (code[at] === '}' && open.at(-1) === '`')) {
      if (code[at] === '}') open.pop()
      const { end, opensSubstitution } = scanTemplateText(code, at + 1)
      tokens.push(opensSubstitution ? '+' : code.slice(at, end))
      if (opensSubstitution) open.push('`')
      at = end
      continue
    }
    if (code[at] === '/' && !/[/*]/.test(code[at + 1] ?? '') && (previousToken === undefined || BEFORE_REGEX.test(previousToken))) {
      REGEX.lastIndex = at
      const length = REGEX.exec(code)?.[0].length
      if (length !== undefined) {
        tokens.push('0')
        at += length
        continue
      }
    }
    TOKEN.lastIndex = at
    const found = TOKEN.exec(code)
    const token = found?.[0] ?? ''
    if (token === '{') open.push('{')
    if (token === '}') open.pop()
    if (found?.groups?.idle === undefined && found?.groups?.space === undefined) tokens.push(token)
    at += Math.max(1, token.length)
  }
  return tokens
}

/** Finds where a template literal’s text ends: after its closing backtick, or after the next `${`. */
function scanTemplateText(code: string, from: number): { end: number; opensSubstitution: boolean } {
  for (let at = from; at < code.length; at++) {
    if (code[at] === '\\') at++
    else if (code[at] === '`') return { end: at + 1, opensSubstitution: false }
    else if (code.startsWith('${', at)) return { end: at + 2, opensSubstitution: true }
  }
  return { end: code.length, opensSubstitution: false }
}

/** Whether the code asks for the current time, outside its comments and strings. `new Date(text)` does not. */
export const readsClock = (code: string): boolean =>
  tokenize(code).some(
    (token, at, tokens) =>
      token === 'Date' &&
      (['.now', '()'].includes(tokens.slice(at + 1, at + 3).join('')) || (tokens[at - 1] === 'new' && tokens[at + 1] !== '(')),
  )
