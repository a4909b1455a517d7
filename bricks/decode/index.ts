import * as z from 'zod'
import {
  asOptionalAs,
  type ConfigIssue,
  defineBrick,
  Fault,
  formatType,
  type InputPort,
  type OutputTypes,
  orMissing,
  passMissing,
} from '../kit'
import { ACCOUNT_TYPE } from '../kit/chains/accounts'
import { compressionError } from '../kit/codec/compression'
import { checkTypedBytes, readFields, typedBytesConditions, typedBytesSettings } from '../kit/codec/fields'
import { checkScaledIds } from '../kit/codec/scaled-ids'
import { wireTypeOf } from '../kit/codec/shape'
import { TEXT_FORMS } from '../kit/codec/text-forms'
import { decode } from './apply'
import { migrate } from './migrate'

const config = z.object({
  format: z
    .enum(['json', 'abi', 'scale', 'utf8', ...TEXT_FORMS, 'ss58', 'address'], compressionError)
    .default('json')
    .meta({
      title: 'Format',
      widget: 'select',
      description:
        'abi: Solidity’s abi.encode. scale: Substrate’s SCALE. json: JSON text. utf8: bytes to text. hex, base64: text to bytes. ss58: text to a Substrate account. address: text to an EVM address.',
    }),
  ...typedBytesSettings(),
  to: z
    .enum(['bytes', 'text'])
    .default('bytes')
    .meta({ title: 'Output', widget: 'select', description: 'The decoded bytes, or those bytes as UTF-8 text.' }),
  size: z.int().min(1).max(4096).optional().meta({
    title: 'Size',
    widget: 'number',
    unit: 'bytes',
    description: 'The required number of decoded bytes, such as 32. Leave empty to accept any size.',
    advanced: true,
  }),
})

/** Settings of the Decode brick, with defaults applied. */
type DecodeConfig = z.output<typeof config>

export default defineBrick({
  id: 'decode',
  version: 3,
  migrate,
  kind: 'transform',
  title: 'Decode',
  summary: 'Decodes ABI, SCALE, JSON, hex or base64 data into values, and rejects malformed input.',
  keywords: ['hex', 'base64', 'bytes', 'parse', 'abi.decode', 'calldata', 'deserialize', 'ss58', 'address'],
  icon: 'code',
  needs: [],
  config,
  settingConditions: { ...typedBytesConditions, to: { format: TEXT_FORMS }, size: { format: TEXT_FORMS, to: ['bytes'] } },
  inputs: portsOf,
  outputs: ({ config, inputs }) => {
    const types = typesOf(config)
    return Object.fromEntries(Object.entries(types).map(([port, type]) => [port, asOptionalAs(inputs.value, type)]))
  },
  check: ({ config }) => [...checkSettings(config), ...checkScaledIds(config)],
  summaryPhrase: ({ format }) => `decode it from ${format}`,
  editor: {
    subtitle: ({ format }) => format,
    rows: ({ format, types }) => [
      { label: 'Format', value: format },
      ...(format === 'abi' || format === 'scale' ? [{ label: 'Types', value: types }] : []),
    ],
  },
  codes: {
    bad_encoding: {
      title: 'The input cannot be decoded',
      cause: 'The input is truncated, has trailing data, or does not follow the format.',
      remedy: 'Compare the input on the run’s page with “Format” and “Types”.',
    },
  },
  execute({ config, inputs }) {
    const missing = passMissing(inputs.value, ...Object.keys(typesOf(config)))
    if (missing) return missing
    const { value } = inputs
    if (value === undefined) throw new Fault('input_missing', 'No value arrived at Decode.', { remedy: 'Wire a value to it.' })
    if (typeof value !== 'string')
      throw new Fault('bad_input', 'The value is neither text nor bytes.', { remedy: 'Check what is wired to “value”.' })
    return decode(config, value)
  },
})

const readsBytes = (format: DecodeConfig['format']): boolean => format === 'abi' || format === 'scale' || format === 'utf8'

function portsOf({ format }: DecodeConfig): Record<string, InputPort> {
  return { value: readsBytes(format) ? { title: 'Bytes', accepts: orMissing(['bytes']) } : { title: 'Text', accepts: orMissing(['text']) } }
}

/** Returns the output types. There are none if the types are invalid, which `check` reports. */
function typesOf({ format, types, to, size }: DecodeConfig): OutputTypes {
  switch (format) {
    case 'json':
      return { value: 'json' }
    case 'ss58':
      return { value: ACCOUNT_TYPE }
    case 'address':
      return { value: 'address(evm)' }
    case 'utf8':
      return { value: 'text' }
    case 'abi':
    case 'scale':
      if (checkTypedBytes(format, types, {}).length > 0) return {}
      return Object.fromEntries(readFields(format, types).map(({ name, shape }) => [name, formatType(wireTypeOf(shape))]))
    default:
      if (to === 'text') return { value: 'text' }
      return { value: size === undefined ? 'bytes' : `bytes(${size})` }
  }
}

const checkSettings = ({ format, types, decimalsOf }: DecodeConfig): ConfigIssue[] =>
  format === 'abi' || format === 'scale' ? checkTypedBytes(format, types, decimalsOf) : []
