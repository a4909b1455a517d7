type Shown = { format: string; types: string }

/** How every version of the brick is named, shown and documented. */
export const encodeDescription = {
  id: 'encode',
  kind: 'transform',
  title: 'Encode',
  summary: 'Writes values as bytes or text that other systems read.',
  keywords: ['hex', 'base64', 'abi', 'bytes'],
  icon: 'binary',
  needs: [],
  words: ({ format }: Shown) => `encode it as ${format}`,
  subtitle: ({ format }: Shown) => format,
  rows: ({ format, types }: Shown) => [
    { label: 'Format', value: format },
    ...(format === 'abi' || format === 'scale' ? [{ label: 'Types', value: types }] : []),
  ],
  codes: {
    bad_types: {
      title: 'The types are wrong',
      cause: 'They cannot be read, name something twice, or hold a type that no wire carries.',
      remedy: 'Write them as in Solidity, such as uint256 price, or for SCALE as price: u128.',
    },
    digits_lost: {
      title: 'An integer would lose digits',
      cause: 'The number has more digits after the point than Decimals says the integer holds.',
      remedy: 'Set the decimals that the receiver expects, put a Round brick before, or choose a rounding.',
    },
  },
} as const
