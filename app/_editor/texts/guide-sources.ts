/** What the guide says about confirmed sources, lazy-loaded with the code that adds them. */
export const guideSourceTexts = {
  label: 'Sources',
  conditionTitle: (name: string) => `Choose the field of ${name} that must equal a text`,
  added: (notes: string) => `Added the source. ${notes}`,
  addedCondition: 'Added the condition.',
  another: 'Add another source',
  minSources: 'Sources that must answer',
  ofSources: (min: number, count: number) => `${min} of ${count}`,
  source: (name: string, selection: string) => `${name}, ${selection}`,
  guards: (guards: readonly string[]) => `Added ${guards.join(' and ')}.`,
  maxAge: (duration: string) => `a max age of ${duration}`,
  range: (min: string, max: string, isProposed: boolean) => `a ${isProposed ? 'proposed' : 'fixed'} range of ${min} to ${max}`,
  feedOf: (pair: string) => `${pair} feed`,
  minDepth: (amount: string, symbol: string) => `It must take at least ${amount} ${symbol} to move it by 2\u00a0%.`,
  growth: (margin: string, yearly: string) =>
    `It may rise by ${margin}\u00a0% at once and by ${yearly}\u00a0% a year. Every fall is let through.`,
  fresh: (duration: string) => `Its price may be up to ${duration} old.`,
  noTime: 'This source has no time, so a stale value is not noticed.',
  noMaxAge: 'Its age is not checked.',
  noRange: 'Its range is not checked.',
  positive: 'It must be above 0.',
  oneProvider:
    'With one provider, a Jump limit holds a value outside the range until you release it. Add an independent source to follow any move.',
  onlyWhen: (condition: string) => `It counts only while ${condition}.`,
  invalid: 'This source is not valid. Correct or remove it in the brick’s settings.',
  marketPrice:
    '“Market price” is on, so markets that are far apart in a crash are followed. Turn it off in Sources if this is not a price.',
  twoSources: 'Two sources must agree, or the run fails. It takes three to outvote a wrong one.',
  farApart: (values: string) =>
    `The sources are far apart: ${values}. Check that they give the same quantity in the same unit, or undo the last one.`,
  partialCondition: (count: number) =>
    `${count === 1 ? 'One source has' : `${count} sources have`} no condition, which is enough to write while the others wait. Give each a condition, or require more sources.`,
  waiting: (name: string, condition: string) => `${name ? `${name} is waiting` : 'Waiting'} until ${condition}.`,
} as const
