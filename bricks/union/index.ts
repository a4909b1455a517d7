import * as z from 'zod'
import { defineBrick, formatType } from '../kit'
import { agreeBy, union } from '../kit/agree'

export default defineBrick({
  id: 'union',
  version: 1,
  kind: 'agree',
  title: 'Union',
  summary: 'Combines the workers’ lists, and keeps each item that enough workers report.',
  keywords: ['consensus', 'aggregate', 'set'],
  icon: 'combine',
  needs: [],
  config: z.object({}),
  inputs: {
    value: {
      title: 'List',
      accepts: [
        'list<decimal>',
        'list<text>',
        'list<json>',
        'list<time>',
        'list<bytes>',
        'list<address(evm)>',
        'list<address(substrate)>',
        'list<bool>',
        'list<record{}>',
      ],
    },
  },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'list<text>' }),
  summaryPhrase: () => 'keep the items that enough workers report',
  editor: {
    subtitle: () => 'Agree',
    rows: () => [
      { label: 'Keeps', value: 'items from f + 1 workers' },
      { label: 'Order', value: 'by value, no duplicates' },
    ],
  },
  agree: agreeBy(() => union),
  agreement: { remedy: 'Select only the part of each item that is the same for every worker, or use sources that differ less.' },
})
