import { type Difference, visible } from '../../protocol/deploy/approvers/compare-versions'

/** Returns a difference as lines: `+` added, `-` removed, `~` changed. A text of several lines is shown without those that stay at its ends. */
export function formatDifference({ path, before, after }: Difference): string[] {
  const sign = before === undefined ? '+' : after === undefined ? '-' : '~'
  const subject = `${sign} ${path.map((key) => (/^[\w:/-]+$/.test(key) ? key : JSON.stringify(key))).join('.')}:`
  const values = [before, after].filter((value) => value !== undefined)
  const isScript = values.every((value) => typeof value === 'string') && values.some((value) => value.includes('\n'))
  const lines = isScript
    ? [subject, ...compareLines(linesOf(before), linesOf(after))]
    : [`${subject} ${values.map((value) => JSON.stringify(value)).join(' → ')}`]
  return lines.map(visible)
}

const linesOf = (text: unknown): string[] => (typeof text === 'string' ? text.split('\n') : [])
const CONTEXT_LINES = 3

function compareLines(before: string[], after: string[]): string[] {
  const shorter = Math.min(before.length, after.length)
  let start = 0
  let end = 0
  while (start < shorter && before[start] === after[start]) start++
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++
  const show = (sign: string, lines: string[], from: number, to: number) =>
    lines.slice(from, to).map((line, at) => `  ${sign} ${String(from + at + 1).padStart(3)} | ${line}`)
  const endAt = after.length - end
  return [
    ...show(' ', after, Math.max(0, start - CONTEXT_LINES), start),
    ...show('-', before, start, before.length - end),
    ...show('+', after, start, endAt),
    ...show(' ', after, endAt, endAt + CONTEXT_LINES),
  ]
}
