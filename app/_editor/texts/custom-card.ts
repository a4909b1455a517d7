/** The texts on a custom brick’s card. */
export const customCardTexts = {
  mark: 'Custom brick',
  partial: 'partly skipped',
} as const
