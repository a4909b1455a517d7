import { asOptionalAs, type ConfigIssue, defineBrick, Fault, orMissing, passMissing } from '../kit'
import { type ParseNumberConfig, parseNumberConfig } from './config'
import { migrate } from './migrate'
import { readNumber, refuseZeroGroup } from './read'

const DECIMAL = { format: ['decimal'] }

export default defineBrick({
  id: 'parse-number',
  version: 2,
  kind: 'transform',
  title: 'Parse number',
  summary: 'Parses a formatted number from text, such as $1,234.50.',
  keywords: ['string to number', 'float', 'integer', 'hex', 'cast'],
  icon: 'calculator',
  needs: [],
  config: parseNumberConfig,
  settingConditions: {
    decimalMark: DECIMAL,
    thousands: DECIMAL,
    signs: DECIMAL,
    percent: DECIMAL,
    suffixes: { ...DECIMAL, percent: ['refuse'] },
    grouping: { ...DECIMAL, thousands: ['comma', 'point', 'space', 'apostrophe', 'underscore'] },
    brackets: DECIMAL,
  },
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs: ({ config, inputs }) => ({ value: asOptionalAs(inputs.value, config.unit === '' ? 'decimal' : `decimal(${config.unit})`) }),
  check: ({ config }) => checkMarks(config),
  migrate,
  summaryPhrase: ({ unit }) => (unit === '' ? 'read it as a number' : `read it as a number of ${unit}`),
  editor: {
    subtitle: exampleOf,
    rows: (config) => [
      { label: 'Format', value: exampleOf(config) },
      ...(config.unit === '' ? [] : [{ label: 'Unit', value: config.unit }]),
    ],
  },
  codes: {
    same_marks: {
      title: 'The separators are the same',
      cause: 'The decimal mark is also the thousands separator, so 1,234 is ambiguous.',
      remedy: 'Choose another thousands separator, or none.',
    },
  },
  execute({ config, inputs }) {
    const missing = passMissing(inputs.value, 'value')
    if (missing) return missing
    const { value: text } = inputs
    if (text === undefined) throw new Fault('input_missing', 'No text arrived at Parse number.', { remedy: 'Wire text to its input.' })
    if (typeof text !== 'string') throw new Fault('bad_input', 'The value is no text.', { remedy: 'Check what is wired to “value”.' })
    const value = readNumber(text, config)
    refuseZeroGroup(text, config)
    return { value }
  },
})

/** Returns an example number in the format that these settings describe. */
function exampleOf({ format, decimalMark, thousands, signs, percent, suffixes, grouping }: ParseNumberConfig): string {
  if (format === 'hex') return '0x1f4'
  const group = { none: '', comma: ',', point: '.', space: ' ', apostrophe: '’', underscore: '_' }[thousands]
  const mark = decimalMark === 'point' ? '.' : ','
  const number = grouping === 'indian' ? `12${group}34${group}567${mark}89` : `1${group}234${group}567${mark}89`
  return `${signs[0] ?? ''}${number}${percent === 'refuse' ? (suffixes === 'refuse' ? '' : 'k') : ' %'}`
}

function checkMarks({ format, decimalMark, thousands }: ParseNumberConfig): ConfigIssue[] {
  if (format === 'hex' || decimalMark !== thousands) return []
  return [
    {
      code: 'same_marks',
      path: 'thousands',
      message: `A ${thousands} cannot be both the thousands separator and the decimal mark.`,
      fix:
        thousands === 'comma'
          ? { title: 'Use a decimal point', path: 'decimalMark', value: 'point' }
          : { title: 'Use a decimal comma', path: 'decimalMark', value: 'comma' },
    },
  ]
}
