/** Texts about ranges that the owner can loosen. */
export const rangeTexts = {
  lead: 'A range can refuse a real move.',
  holds: 'These ranges hold even if all sources agree.',
  brick: (title: string, node: string) => `Range of ${title} (${node}):`,
  review: 'Review ranges',
  question: 'May a real move pass a range?',
  explanation:
    'Select the ranges to loosen. Any move that independent sources agree on then passes, but a range above zero still refuses zero. A range that you keep also refuses a real crash, and consumers may go on using the old value.',
  keep: 'Keep the ranges',
  loosen: 'Loosen the selected',
} as const
