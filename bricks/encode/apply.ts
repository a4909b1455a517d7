import { amountOf, canonicalJson, Fault, type PortValues, truncate, type Value } from '../kit'
import { encodeAbi, readAbiTypes } from '../kit/codec/abi'
import { decimalsAt, type IntegerRule, integersBy, type NumberSettings, type Plain, toPlain } from '../kit/codec/plain'
import { encodeScale } from '../kit/codec/scale'
import { readScaleTypes } from '../kit/codec/scale-types'
import type { Field } from '../kit/codec/shape'
import { type TextForm, utf8Bytes, writeBytes } from '../kit/codec/text-forms'
import { refuseLoss } from '../kit/numbers/amounts'
import { asWarning } from '../kit/warning'
import { encodeBytes32 } from './bytes32'

/** The settings that `encode` reads. */
export interface EncodeSettings extends NumberSettings {
  format: 'abi' | 'scale' | 'json' | 'utf8' | 'bytes32' | TextForm
  types: string
  of: 'bytes' | 'text'
}

/** The encoded value: 0x-hex for bytes, else text. @throws {Fault} `input_missing`, `bad_input`, `overflow`, `digits_lost`, `bad_types`. */
export function encode(settings: EncodeSettings, inputs: PortValues): string {
  const rule = refusingLoss(settings)
  switch (settings.format) {
    case 'abi': {
      const types = readAbiTypes(settings.types)
      return encodeAbi(types, plainsOf(types.fields, inputs, rule))
    }
    case 'scale': {
      const fields = readScaleTypes(settings.types)
      return encodeScale(fields, plainsOf(fields, inputs, rule))
    }
    case 'json':
      return jsonOf(requireInput('value', inputs.value))
    case 'utf8':
      return utf8Bytes(textAt(inputs.value))
    case 'bytes32':
      return encodeBytes32(inputs.value)
    default: {
      const text = textAt(inputs.value)
      if (settings.of === 'text') return writeBytes(settings.format, utf8Bytes(text))
      if (!/^0x(?:[0-9a-f]{2})*$/.test(text)) throw badInput('it is not 0x-hex')
      return writeBytes(settings.format, text)
    }
  }
}

/** Rounds as the settings say, but rejects a number that rounding would distort. See {@link refuseLoss}. */
export function refusingLoss(settings: NumberSettings): IntegerRule {
  const rule = integersBy(settings)
  const { rounding } = settings
  return (where, value) => {
    const integer = rule(where, value)
    const amount = rounding === 'exact' ? undefined : amountOf(value)
    const loss =
      amount === undefined || rounding === 'exact' ? undefined : refuseLoss(amount, decimalsAt(where, settings), `“${where}”`, rounding)
    if (loss) throw loss
    return integer
  }
}

/** Warns if a text that looks like hex was encoded as its characters, because it was probably meant as those bytes. */
export function warnOfHexText(text: Value | undefined, encoded: string, explain: (reason: string) => void): void {
  if (typeof text !== 'string' || !/^0x(?:[0-9a-f]{2})+$/i.test(text)) return
  const [given, sent] = [text, encoded].map((hex) => (hex.length > 42 ? `${truncate(hex, 41)}…` : hex))
  explain(
    asWarning(`The text ${given} is encoded as its characters, ${sent}. For the bytes that it spells, use Decode with the format hex.`),
  )
}

const plainsOf = (fields: readonly Field[], inputs: PortValues, rule: IntegerRule): Plain[] =>
  fields.map(({ name, shape }) => toPlain(name, shape, requireInput(name, inputs[name]), rule))

function requireInput(name: string, value: Value | undefined): Value {
  if (value !== undefined) return value
  throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}.` })
}

function textAt(value: Value | undefined): string {
  const present = requireInput('value', value)
  if (typeof present !== 'string') throw badInput('it is neither text nor bytes')
  return present
}

function jsonOf(value: Value): string {
  try {
    return canonicalJson(value)
  } catch (cause) {
    if (!(cause instanceof TypeError)) throw cause
    throw badInput(cause.message.replace(/\.$/, ''), cause)
  }
}

const badInput = (why: string, cause?: unknown): Fault =>
  new Fault('bad_input', `The value cannot be encoded: ${why}.`, { remedy: 'Check what is wired to “value”.', cause })
