import { typedBytesConditions } from '../kit/codec/fields'
import { TEXT_FORMS } from '../kit/codec/text-forms'

type DescribedSettings = { format: string; types: string }

/** How every version of the brick is named, shown and documented. */
export const encodeDescription = {
  id: 'encode',
  kind: 'transform',
  title: 'Encode',
  summary: 'Encodes values as ABI, SCALE, JSON, hex or base64 data.',
  keywords: ['hex', 'base64', 'abi', 'bytes', 'abi.encode', 'calldata', 'serialize'],
  settingConditions: {
    ...typedBytesConditions,
    rounding: typedBytesConditions.types,
    timeUnit: typedBytesConditions.types,
    of: { format: TEXT_FORMS },
  },
  icon: 'binary',
  needs: [],
  data: { keepsWhole: () => true },
  summaryPhrase: ({ format }: DescribedSettings) => `encode it as ${format}`,
  editor: {
    subtitle: ({ format }: DescribedSettings) => format,
    rows: ({ format, types }: DescribedSettings) => [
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
} as const
