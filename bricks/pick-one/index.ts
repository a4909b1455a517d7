import * as z from 'zod'
import { defineBrick, formatType } from '../kit'
import { pickOne } from './pick'

export default defineBrick({
  id: 'pick-one',
  version: 1,
  kind: 'agree',
  title: 'Pick one',
  summary: 'Takes one worker’s value, for data that its receiver verifies, such as a signed proof.',
  keywords: ['single', 'unverified', 'relay', 'attestation', 'pull oracle', 'consensus'],
  icon: 'user-round-check',
  needs: [],
  config: z.object({}),
  inputs: { value: { title: 'Value', accepts: ['any'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'json' }),
  summaryPhrase: () => 'take one worker’s value, which its receiver must verify',
  editor: {
    subtitle: () => 'Unverified',
    rows: () => [
      { label: 'Takes', value: 'one worker’s value' },
      { label: 'Verified by', value: 'the receiver only' },
    ],
  },
  agree: pickOne,
  agreement: { isUnverified: true, remedy: 'Too few workers had a valid value. Fix the source, or add a fallback source.' },
})
