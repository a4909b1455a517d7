import * as z from 'zod'
import { defineBrick, formatType } from '../kit'
import { agreeBy, identical } from '../kit/agree'

export default defineBrick({
  id: 'identical',
  version: 1,
  kind: 'agree',
  title: 'Identical',
  summary: 'Agrees on a value that a quorum of workers reports identically.',
  keywords: ['same', 'equal', 'consensus', 'exact match', 'aggregate'],
  icon: 'equal',
  needs: [],
  config: z.object({}),
  inputs: { value: { title: 'Value', accepts: ['any'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'json' }),
  summaryPhrase: () => 'agree on the value that the workers report identically',
  editor: {
    subtitle: () => 'Agree',
  },
  agree: agreeBy(() => identical),
  agreement: {
    isExact: true,
    remedy:
      'Identical needs equal values. Select only the part that is the same for every worker, or use Median for numbers. If the receiver verifies the value itself, as with a signed proof, use Pick one.',
  },
})
