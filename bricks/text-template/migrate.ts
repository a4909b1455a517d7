import { formatType, type Migrate, parseType, withoutOption } from '../kit'
import { holdsTimes } from '../kit/time/times-as-dates'
import { textTemplateConfig } from './config'
import { type Piece, parseTemplate } from './parse'

const PLAIN_DIGITS = 'Very large and very small JSON numbers are now written in plain digits, and not as 1.5e+21.'
const OPTIONAL_PARTS = 'An optional list or record now shows its times as dates, and its fields in the order of the source.'

/**
 * Version 1 sorted the keys of objects, as the format `canonical` does. Up to version 2, times in lists and records were Unix ms, as in the
 * format `json`. Up to version 3, JSON numbers could have an exponent, which no format keeps along with the source’s order.
 */
export const migrate: Migrate = ({ version, settings, inputs: wires }) => {
  const { data: config } = textTemplateConfig.safeParse(settings)
  const pieces = config && parseTemplate(config.template)
  if (!config || !pieces) return { verdict: 'same', settings }

  const changes = new Set<string>()
  const migrated = pieces.map((piece): Piece => {
    if ('text' in piece || !Object.hasOwn(config.inputs, piece.name)) return piece
    const type = parseType(config.inputs[piece.name] ?? 'text')
    const isComposite = ['json', 'list', 'record'].includes(withoutOption(type)?.kind ?? '')
    const isWrittenAsJson = piece.format === 'json' || (piece.format === '' && isComposite)
    if (!isWrittenAsJson) return piece
    // A wired record can have more fields than the input declares.
    const contents = formatType(wires[piece.name] ?? type)
    const wasSorted = version === 1 && /\b(?:json|record|price)\b/.test(contents)
    const hadUnixTimes = version <= 2 && piece.format === '' && holdsTimes(type)
    // Both formats write an absent value as null, and no format writes it as nothing.
    const canSetFormat = piece.format === 'json' || type.kind !== 'optional'
    if (wasSorted && canSetFormat) return { ...piece, format: 'canonical' }
    // A record’s value can have JSON fields that its type does not declare.
    if (/\b(?:json|record)\b/.test(contents)) changes.add(PLAIN_DIGITS)
    if (hadUnixTimes && canSetFormat) return { ...piece, format: 'json' }
    if (wasSorted || hadUnixTimes) changes.add(OPTIONAL_PARTS)
    return piece
  })

  const isRewritten = migrated.some((piece, index) => piece !== pieces[index])
  const result = isRewritten ? { ...settings, template: migrated.map(writePiece).join('') } : settings
  return changes.size > 0
    ? { verdict: 'corrected', change: [...changes].join(' '), settings: result }
    : { verdict: 'same', settings: result }
}

function writePiece(piece: Piece): string {
  if ('text' in piece) return piece.text === '{{' ? '\\{{' : piece.text
  return piece.format === '' ? `{{${piece.name}}}` : `{{${piece.name}:${piece.format}}}`
}
