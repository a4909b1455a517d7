/** What the guide says about confirmed sources, lazy-loaded with the code that adds them. */
export const guideSourceTexts = {
  label: 'Sources',
  title: (number: number) => `Confirm source ${number}`,
  conditionTitle: 'Choose the field that must equal a text',
  added: (notes: string) => `Added the source. ${notes}`,
  addedCondition: 'Added the condition.',
  another: 'Add another source',
  minSources: 'Sources that must answer',
  ofSources: (min: number, count: number) => `${min} of ${count}`,
  source: (host: string, selection: string) => `${host}, ${selection}`,
  guards: (guards: readonly string[]) => `Added ${guards.join(' and ')}.`,
  maxAge: (duration: string) => `a max age of ${duration}`,
  range: (min: string, max: string) => `a range of ${min} to ${max}`,
  noTime: 'This source has no time, so a stale value is not noticed.',
  noMaxAge: 'Its age is not checked.',
  noRange: 'Its range is not checked.',
  noMedian: 'It is not a number, so it has no range and no median over sources.',
  twoSources: 'The median of two sources is their mean. It takes three to outvote a wrong one.',
  farApart: (values: string) =>
    `The sources are far apart: ${values}. Check that they give the same quantity in the same unit, or undo the last one.`,
  notNumber: 'A median over sources needs a number from each. Choose a number in this response.',
  otherUnit: (unit: string, earlier: string) =>
    `This value is in ${unit}, but the earlier sources are in ${earlier}. Choose a value in ${earlier}, or correct the unit.`,
  waiting: (condition: string) => `Waiting until ${condition}.`,
} as const
