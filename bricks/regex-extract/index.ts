import { asOptionalAs, type ConfigIssue, defineBrick, Fault, orMissing, passMissing } from '../kit'
import { suggestReader } from '../kit/text-format'
import { type RegexExtractConfig, regexExtractConfig } from './config'
import { describeCuts } from './cut-numbers'
import { migrate } from './migrate'
import { noNumber, numbersIn } from './numbers-in'
import { compilePattern } from './pattern'
import { refuseCutNumbers, refuseSkippedNegatives } from './whole-numbers'

const HTML_TAG = /^(?:[abipsu]|h\d|t[dhr]|span|div|li|em|strong|small|title|meta|input|label|option|time|data|code|pre|font|img|br|d[dt])$/i
const TAG = /(?<!\(\?P?)<\/?([A-Za-z_][\w:.\\-]*)/g
/** A label, a delimiter and a group, as in `Gold,"?(…)`, or a skipped cell, as in `[^,]*,`. */
const CSV_ROW = /\w(?:"\??)?(?:[,;]|\\t)(?:"\??)?\(|\[\^([,;])(?:\\n)?\][*+]\1/

/** Warns about a pattern that is written for CSV or XML, which bricks of their own read by structure. */
function checkFormat(pattern: string): ConfigIssue[] {
  const tags = [...pattern.matchAll(TAG)].map(([, name = '']) => name)
  const isXml = tags.length > 0 && !tags.some((name) => HTML_TAG.test(name))
  if (!isXml && !CSV_ROW.test(pattern)) return []
  const message = isXml
    ? 'The pattern appears to read XML, and silently skips elements that are written differently. Use the XML brick, which reads them by path.'
    : 'The pattern appears to read CSV, and takes the wrong cell if columns move. Use the CSV brick, which reads them by name.'
  return [{ code: 'pattern_on_format', severity: 'warning', path: 'pattern', message }]
}

export default defineBrick({
  id: 'regex-extract',
  version: 3,
  kind: 'transform',
  title: 'Regex extract',
  summary: 'Extracts a number or a regular expression’s match from text.',
  keywords: ['pattern', 'match', 'parse', 'regexp', 'scrape', 'html'],
  icon: 'filter',
  needs: [],
  config: regexExtractConfig,
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs: ({ config, inputs }) => ({ value: asOptionalAs(inputs.value, resultOf(config)) }),
  check: ({ config }) => [...checkPattern(config), ...checkFormat(config.pattern)],
  migrate,
  summaryPhrase: ({ pattern }) => (pattern === '' ? 'find the number in it' : `find ${pattern}`),
  editor: {
    subtitle: ({ pattern }) => pattern || 'The number in the text',
    rows: ({ pattern, group, take }) => [
      { label: 'Pattern', value: pattern || 'a number' },
      { label: 'Group', value: group === '0' ? 'whole match' : group, unlessDefault: 'group' },
      { label: 'Take', value: take ?? (pattern === '' ? 'the only one' : 'first') },
    ],
  },
  codes: {
    bad_pattern: {
      title: 'The pattern is invalid',
      cause:
        'The pattern has a syntax error, is too large, or lacks the chosen group. Look-around and back-references are not supported, because they cannot run in linear time.',
      remedy: 'Correct the pattern as the message describes.',
    },
    no_match: {
      title: 'The pattern does not match',
      cause: 'Nothing in the text matches. The source may have changed, or returned an error page.',
      remedy: 'Compare the pattern with the text in the run.',
    },
    several_numbers: {
      title: 'The text has several numbers',
      cause: 'No pattern is set, and the text contains more than one number.',
      remedy: 'Enter a pattern with the text before the number, such as Price: (-?[0-9][0-9.,]*), and set “Group” to 1.',
    },
    number_cut: {
      title: 'The pattern cuts a number',
      cause:
        'The pattern matches only part of a number or date. For example, it takes 3 out of 3,961.50, or it misses the minus sign of -60.',
      remedy: 'If the text is CSV or XML, use the CSV or XML brick. Otherwise extend the pattern as the message suggests.',
    },
    pattern_on_format: {
      title: 'The pattern reads CSV or XML',
      cause: 'A pattern depends on the order and spelling of the text, so it can take the wrong cell or skip elements.',
      remedy: 'Replace Regex extract with the CSV or XML brick.',
    },
    regex_too_costly: {
      title: 'The pattern is too expensive for this text',
      cause:
        'Matching this pattern would take more work than a worker allows in one run. The work is the text’s length, multiplied by the pattern’s size and by the number of matches.',
      remedy: 'Shorten the text or the pattern, or take only the first match.',
    },
  },
  execute({ config, inputs, explain }) {
    const missing = passMissing(inputs.value, 'value')
    if (missing) return missing
    const { value: text } = inputs
    if (text === undefined) throw new Fault('input_missing', 'No text arrived at Regex extract.', { remedy: 'Wire text to its input.' })
    if (typeof text !== 'string') throw new Fault('bad_input', 'The value is no text.', { remedy: 'Check what is wired to “value”.' })
    if (config.pattern === '') {
      const { numbers, reason } = numbersIn(text, config.take)
      const [first] = numbers
      if (first === undefined && config.noMatch === 'fault') throw noNumber(text, reason)
      explain(reason)
      return { value: config.take === 'all' ? numbers : (first ?? null) }
    }
    const pattern = compilePattern(config.pattern, config.group)
    const search = (within: string) => (config.take === 'all' ? pattern.all(within) : [pattern.first(within) ?? []].flat())
    const found = search(text)
    if (config.partial === 'refuse') {
      refuseCutNumbers(text, found, config.pattern)
      refuseSkippedNegatives(text, found, config.pattern, search)
    }
    const reader = suggestReader(text)
    if (reader !== undefined) explain(reader)
    if (found.length === 0 && config.noMatch === 'fault') throw noMatch(config, text)
    if (config.take === 'all') explain(`${found.length} matches`)
    const cuts = describeCuts(text, found, config)
    if (cuts !== undefined) explain(cuts)
    return { value: config.take === 'all' ? found.map((part) => part.text) : (found[0]?.text ?? null) }
  },
})

const resultOf = ({ take, noMatch }: RegexExtractConfig): string =>
  take === 'all' ? 'list<text>' : noMatch === 'missing' ? 'text?' : 'text'

const noMatch = ({ pattern, group }: RegexExtractConfig, text: string): Fault =>
  new Fault(
    'no_match',
    `“${pattern}”${group === '0' ? '' : `, group ${group},`} matches nothing in a text of ${text.length} characters: “${text.trim().slice(0, 60)}”.`,
    { remedy: 'Compare the pattern with the text: the source may have changed.' },
  )

function checkPattern({ pattern, group }: RegexExtractConfig): ConfigIssue[] {
  if (pattern === '')
    return group === '0'
      ? []
      : [
          {
            code: 'bad_pattern',
            message: `Without a pattern there is no group “${group}”.`,
            path: 'group',
            fix: { title: 'Use group 0', path: 'group', value: '0' },
          },
        ]
  const compileError = (at: string): string | undefined => {
    try {
      compilePattern(pattern, at)
      return undefined
    } catch (error) {
      return Fault.from(error).message
    }
  }
  const patternError = compileError('0')
  if (patternError !== undefined) return [{ code: 'bad_pattern', message: patternError, path: 'pattern' }]
  const groupError = compileError(group)
  return groupError === undefined ? [] : [{ code: 'bad_pattern', message: groupError, path: 'group' }]
}
