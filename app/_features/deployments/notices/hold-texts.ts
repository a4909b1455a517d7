const MAX_NAMES = 5

/** The texts of the notice of held values. */
export const holdTexts = {
  lead: (count: number) => (count === 1 ? 'A value is held.' : `${count} values are held.`),
  jump: (name: string, value: string, reference: string) => `${name}: ${value} is too far from the last written value, ${reference}.`,
  unexpected: (name: string, value: string, min: string, max: string) =>
    `${name}: ${value} is outside the expected range of ${min} to ${max}.`,
  jumps: (names: readonly string[]) =>
    `${names.slice(0, MAX_NAMES).join(', ')}${names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''} moved too far.`,
  check: 'Check the source.',
  automatic: (time: string) => `If it lasts, it is written from ${time}. Check the source before then.`,
  released: 'The owner has signed a release, which the next run applies.',
  release: 'Release',
}

/** The texts of the dialog that releases them. */
export const releaseTexts = {
  title: 'Release held values',
  columns: ['Feed', 'Written', 'Held', 'Range'],
  range: (min: string, max: string) => `${min} to ${max}`,
  unwritten: 'nothing',
  margin: 'Further move',
  badMargin: 'Enter a number below 100.',
  effect: (hours: number, startsRun: boolean) =>
    `Values in these ranges pass for ${hours} hours. ${startsRun ? 'A run starts at once.' : 'No run starts now, so the next value that arrives is written.'}`,
  none: 'No value is held any more.',
  noneChosen: 'Choose at least one feed.',
  sign: 'Sign and release',
  done: 'Released',
  failed: 'The values were not released',
}
