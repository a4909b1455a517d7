import { formatPath, parsePath } from '../../../../bricks/kit/confirmed/path'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import type { PortRef } from '../../../workflow/graph/graph'
import { oneOf, type Topic } from '../ask/interview'
import type { Drafting } from '../shapes/drafting'
import { isFinalState, textOfState } from '../tokens/states'
import { readPath } from './path'

type When = NonNullable<Confirmed['when']>

const describeWhen = (when: When): string =>
  Object.entries(when)
    .map(([path, text]) => `${path} is “${text}”`)
    .join(' and ')

/** Parses `FIELD=TEXT`. */
export function readWhen(typed: string): When | undefined {
  const [, field, text] = /^((?:[^=[]|\[[^\]]*\])+?) *==? *["“]?(.{1,200}?)["”]?$/.exec(typed) ?? []
  const steps = field && parsePath(readPath(field) ?? '')
  return steps && text ? { [formatPath(steps)]: text } : undefined
}

/** The topic that asks for the field and the text that the value waits for. */
export const whenTopic = ({ reading }: Drafting): Topic<When> => ({
  id: 'when',
  about: 'when',
  text: `Which field of the response says “${reading.all('state')[0]?.text ?? 'when'}”, and which text does it have then? The text is compared exactly.`,
  offers: [],
  example: 'status=FINISHED',
  read: readWhen,
  format: (when) => `only when ${describeWhen(when)}`,
})

const onceTopic = oneOf('once', 'Should the workflow act only once, or at every run?', { once: 'only once', always: 'at every run' })

/** Returns the answer to the topic `once` that the awaited state suggests. */
export const assumeOnce = (reading: Drafting['reading'], when: When | undefined): 'once' | 'always' =>
  [...reading.all('state').map(textOfState), ...Object.values(when ?? {})].some(isFinalState) ? 'once' : 'always'

/** Decides whether the workflow acts only once. A doubtful “once” is asked about. */
export function settleOnce({ interview, reading }: Drafting, when: When | undefined): boolean {
  if (!when && !interview.peek('once')) return false
  const isOnce = interview.settle(onceTopic, assumeOnce(reading, when)) === 'once'
  const [word] = reading.all('once')
  if (word) interview.confirm('once', `Does “${word.text}” mean that the workflow acts only once and never again, or at every run?`)
  return isOnce
}

/** Adds the agreement on a value, and the bricks that wait for a final result’s state and pass the value on only once. */
export function drawAgreement({ sketch }: Drafting, observed: PortRef, awaited: When | undefined, isOnce: boolean): PortRef {
  // A median cannot be taken while the value is null, which a result is until its state is reached.
  let value = sketch.add(awaited ? 'identical' : 'median', {}, { value: observed }).port('value')
  if (awaited)
    value = sketch.add('when-present', { reason: `Waiting until ${describeWhen(awaited)}.`.slice(0, 200) }, { value }).port('value')
  return isOnce ? sketch.add('once', {}, { value }).port('value') : value
}
