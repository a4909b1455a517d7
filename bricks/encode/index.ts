import { asOptionalAs, defineBrick, type InputPort, type InputTypes, type OutputTypes, orMissing, passMissing } from '../kit'
import { checkFixedArguments, readWiredJson, withShapes } from '../kit/abi/argument-ports'
import { checkTypedBytes, readFields, typedBytesConditions } from '../kit/codec/fields'
import { checkScaledIds } from '../kit/codec/scaled-ids'
import { acceptsOf, type Field } from '../kit/codec/shape'
import { TEXT_FORMS } from '../kit/codec/text-forms'
import { encode, refusingLoss, warnOfHexText } from './apply'
import { type EncodeConfig, encodeConfig } from './config'
import { migrate } from './migrate'

export default defineBrick({
  id: 'encode',
  version: 3,
  migrate,
  kind: 'transform',
  title: 'Encode',
  summary: 'Encodes values as ABI, SCALE, JSON, hex or base64 data.',
  keywords: ['hex', 'base64', 'abi', 'bytes', 'abi.encode', 'calldata', 'serialize', 'bytes32', 'symbol'],
  config: encodeConfig,
  settingConditions: {
    ...typedBytesConditions,
    rounding: typedBytesConditions.types,
    timeUnit: typedBytesConditions.types,
    of: { format: TEXT_FORMS },
  },
  icon: 'binary',
  needs: [],
  inputs: (config) => withShapes(portsOf(config), fieldsOf(config)),
  outputs: ({ config, inputs }) => outputsOf(config, inputs),
  check({ config, ...wired }) {
    const { format, types, decimalsOf } = config
    return [
      ...(hasTypes(format) ? checkTypedBytes(format, types, decimalsOf) : []),
      ...checkScaledIds(config, wired.inputs),
      ...checkFixedArguments(fieldsOf(config), wired, refusingLoss(config)),
    ]
  },
  data: { keepsWhole: () => true },
  summaryPhrase: ({ format }) => `encode it as ${format}`,
  editor: {
    fixedPorts: { inputs: [] },
    subtitle: ({ format }) => format,
    rows: ({ format, types }) => [
      { label: 'Format', value: format },
      ...(format === 'abi' || format === 'scale' ? [{ label: 'Types', value: types }] : []),
    ],
  },
  codes: {
    bad_types: {
      title: 'The types are invalid',
      cause: '“Types” cannot be parsed, repeats a name, or contains an unsupported type.',
      remedy: 'Write them as in Solidity, such as uint256 price, or for SCALE as price: u128.',
    },
    digits_lost: {
      title: 'An integer would lose digits',
      cause: 'The number has more decimal places than “Decimals” allows.',
      remedy: 'Set the decimals that the receiver expects, add a Round brick before Encode, or choose a rounding mode.',
    },
  },
  execute({ config, inputs, inputTypes, explain }) {
    const { format } = config
    const missing = hasTypes(format) || format === 'json' ? undefined : passMissing(inputs.value, 'value')
    if (missing) return missing
    const read = fieldsOf(config).flatMap((field) => {
      const value = Object.hasOwn(inputs, field.name) ? inputs[field.name] : undefined
      return value === undefined ? [] : [[field.name, readWiredJson(field, inputTypes?.[field.name], value)] as const]
    })
    const value = encode(config, { ...inputs, ...Object.fromEntries(read) })
    if (format === 'utf8') warnOfHexText(inputs.value, value, explain)
    return { value }
  },
})

const hasTypes = (format: EncodeConfig['format']) => format === 'abi' || format === 'scale'

/** Returns the fields of a format that has types, if they are valid. */
const fieldsOf = ({ format, types }: EncodeConfig): readonly Field[] =>
  hasTypes(format) && checkTypedBytes(format, types, {}).length === 0 ? readFields(format, types) : []

function outputsOf({ format }: EncodeConfig, inputs: InputTypes): OutputTypes {
  if (hasTypes(format)) return { value: 'bytes' }
  if (format === 'json') return { value: 'text' }
  if (format === 'bytes32') return { value: asOptionalAs(inputs.value, 'bytes(32)') }
  return { value: asOptionalAs(inputs.value, format === 'utf8' ? 'bytes' : 'text') }
}

function portsOf({ format, types, of }: EncodeConfig): Record<string, InputPort> {
  switch (format) {
    case 'abi':
    case 'scale':
      return Object.fromEntries(readFields(format, types).map(({ name, shape }) => [name, { title: name, accepts: acceptsOf(shape) }]))
    case 'json':
      return { value: { title: 'Value', accepts: ['any'] } }
    case 'utf8':
    case 'bytes32':
      return { value: { title: 'Text', accepts: orMissing(['text']) } }
    default:
      return of === 'text'
        ? { value: { title: 'Text', accepts: orMissing(['text']) } }
        : { value: { title: 'Bytes', accepts: orMissing(['bytes', 'address(evm)', 'address(substrate)']) } }
  }
}
