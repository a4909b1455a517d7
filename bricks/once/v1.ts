import * as z from 'zod'
import { defineBrick, Fault, formatType } from '../kit'

/** The state holds no time or value, so that a repeated attempt leaves the same state and supersedes the open item of a failed one. */
export const [PASSED, WRITTEN] = ['passed', 'written']

/** Version 1 needs a value, and has no signal. */
export default defineBrick({
  id: 'once',
  version: 1,
  kind: 'state',
  title: 'Only once',
  summary: 'Passes a value on until it has been written or sent once, and never again.',
  keywords: ['one time', 'single', 'final', 'result', 'settle', 'first'],
  icon: 'trophy',
  needs: [],
  config: z.object({}),
  inputs: { value: { title: 'Value', accepts: ['any'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'json' }),
  replaced: { differs: () => undefined },
  stateful: true,
  state: {
    afterWrite: () => WRITTEN,
    writesOnce: true,
    accumulatingOutputs: [],
  },
  flow: {
    withheldOutputs: ['value'],
    suspendsHeartbeat: true,
    passesValue: () => true,
  },
  summaryPhrase: () => 'continue unless it has already been written',
  editor: { subtitle: () => 'Until the first write' },
  execute({ inputs: { value }, state, remember, explain }) {
    if (value === undefined) throw new Fault('input_missing', 'No value arrived at Only once.', { remedy: 'Wire a value to it.' })
    if (state === WRITTEN) {
      explain('The value has already been written or sent once, so this deployment is finished.')
      return {}
    }
    remember(PASSED)
    explain('this is the first value, and no other will follow it')
    return { value }
  },
})
