import type { ConfigIssue } from '../kit'

const HTML_TAG = /^(?:[abipsu]|h\d|t[dhr]|span|div|li|em|strong|small|title|meta|input|label|option|time|data|code|pre|font|img|br|d[dt])$/i
const TAG = /(?<!\(\?P?)<\/?([A-Za-z_][\w:.\\-]*)/g
/** A label, a delimiter and a group, as in `Gold,"?(…)`, or a skipped cell, as in `[^,]*,`. */
const CSV_ROW = /\w(?:"\??)?(?:[,;]|\\t)(?:"\??)?\(|\[\^([,;])(?:\\n)?\][*+]\1/

/** Warns about a pattern that is written for CSV or XML, which bricks of their own read by structure. */
export function checkFormat(pattern: string): ConfigIssue[] {
  const tags = [...pattern.matchAll(TAG)].map(([, name = '']) => name)
  const isXml = tags.length > 0 && !tags.some((name) => HTML_TAG.test(name))
  if (!isXml && !CSV_ROW.test(pattern)) return []
  const message = isXml
    ? 'The pattern appears to read XML, and silently skips elements that are written differently. Use the XML brick, which reads them by path.'
    : 'The pattern appears to read CSV, and takes the wrong cell if columns move. Use the CSV brick, which reads them by name.'
  return [{ code: 'pattern_on_format', severity: 'warning', path: 'pattern', message }]
}
