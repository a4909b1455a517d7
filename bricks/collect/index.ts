import * as z from 'zod'
import { defineBrick, formatType, type InputTypes, type PortValues } from '../kit'

export default defineBrick({
  id: 'collect',
  version: 1,
  kind: 'transform',
  title: 'Collect',
  summary: 'Ends a Loop, and collects the result of each item into a list.',
  icon: 'layers',
  keywords: ['gather', 'loop end', 'reduce', 'array', 'aggregate'],
  needs: [],
  config: z.object({}),
  inputs: { value: { title: 'Item result', accepts: ['any'] } },
  outputs: ({ inputs }) => ({ value: listType(inputs) }),
  loop: { end: 'closes' },
  data: { keepsWhole: () => true },
  summaryPhrase: () => 'collect the results in a list',
  editor: { subtitle: () => 'One result per item, as a list' },
  execute: ({ inputs }): PortValues => ({ value: inputs.value ?? [] }),
})

const listType = ({ value }: InputTypes): string => (value ? `list<${formatType(value)}>` : 'list<json>')
