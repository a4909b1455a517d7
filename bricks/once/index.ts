import * as z from 'zod'
import { defineBrick, formatType, type OutputTypes } from '../kit'
import { migrate } from './migrate'

/** The state holds no time or value, so that a repeated attempt leaves the same state and supersedes the open item of a failed one. */
const [PASSED, WRITTEN] = ['passed', 'written']

const config = z.object({
  rearm: z.boolean().optional().meta({
    title: 'Again after the condition was false',
    widget: 'toggle',
    description:
      'Off: it never continues a second time. On: it continues once each time the condition becomes true. A failed run or a missing value does not count as false.',
  }),
})

export default defineBrick({
  id: 'once',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Only once',
  summary: 'Stops a call or message from repeating. Add the call first: its “How often?” adds this brick for you.',
  keywords: ['one time', 'single', 'final', 'result', 'settle', 'first', 'each time', 'edge'],
  icon: 'trophy',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['any'], optional: true } },
  outputs: ({ inputs }): OutputTypes => ({ ...(inputs.value && { value: formatType(inputs.value) }), pass: 'signal' }),
  stateful: true,
  state: {
    afterWrite: () => WRITTEN,
    rearmedState: ({ rearm }) => (rearm ? PASSED : undefined),
    writesOnce: true,
    accumulatingOutputs: [],
  },
  flow: {
    withheldOutputs: ['value'],
    suspendsHeartbeat: true,
    passesValue: () => true,
  },
  summaryPhrase: ({ rearm }) =>
    rearm ? 'continue once each time the condition becomes true' : 'continue unless it has already been written',
  editor: { subtitle: ({ rearm }) => (rearm ? 'Each time it becomes true' : 'Never a second time') },
  execute({ config, inputs: { value }, state, remember, explain }) {
    if (state === WRITTEN) {
      explain(config.rearm ? 'this was already done, and the condition has not been false since' : 'this has already been done once')
      return {}
    }
    remember(PASSED)
    explain(config.rearm ? 'the condition has become true' : 'this is the first time, and no other will follow it')
    return { ...(value !== undefined && { value }), pass: true }
  },
})
