/** A label such as “On at” is no noun, and cannot follow “the”. */
const ENDS_IN_PREPOSITION = / (?:at|to|with|of)$/

/** Lowers the first letter of a label, unless it starts with an abbreviation such as URL. */
const inSentence = (title: string): string => title.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase())

/** The steps that an unfinished workflow still needs. */
export const problemTexts = {
  addTrigger: 'Add a trigger, which says when the workflow runs.',
  addOutput: 'Add a brick that writes or sends something.',
  connectToTrigger: 'Connect this brick to the trigger.',
  next: (brick: string | undefined, step: string) => (brick === undefined ? `Next: ${step}` : `Next, in ${brick}: ${step}`),
  connect: (input: string) => `Connect “${input}”.`,
  enterDecimals: (name: string) => `Enter the decimals of “${name}”. Use 0 for whole numbers.`,
  enter: (title: string) => (ENDS_IN_PREPOSITION.test(title) ? `Enter a value for “${title}”.` : `Enter the ${inSentence(title)}.`),
} as const
