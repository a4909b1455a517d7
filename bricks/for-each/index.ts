import * as z from 'zod'
import { defineBrick, Fault, formatType, type InputPort, type InputTypes, type OutputTypes, type PortValues } from '../kit'
import { ANY_LIST } from '../kit/types/list-types'

const port: InputPort = { title: 'List', accepts: ANY_LIST }

export default defineBrick({
  id: 'for-each',
  version: 1,
  kind: 'flow',
  title: 'For each',
  summary: 'Splits a list into one output port per item, up to a fixed number.',
  keywords: ['loop', 'split', 'array', 'unpack', 'destructure'],
  icon: 'repeat',
  needs: [],
  config: z.object({
    items: z
      .int()
      .min(1)
      .max(16)
      .default(4)
      .meta({ title: 'Items', widget: 'number', description: 'The number of output ports, up to 16. For longer lists, use Loop.' }),
    more: z.enum(['fail', 'ignore']).default('fail').meta({
      title: 'If there are more',
      widget: 'select',
      description: '“fail” reports an error. “ignore” takes the first items and drops the rest.',
    }),
  }),
  inputs: { value: port },
  outputs: ({ config, inputs }): OutputTypes => ({
    ...Object.fromEntries(Array.from({ length: config.items }, (_, at) => [`item${at + 1}`, itemType(inputs)])),
    count: 'decimal',
  }),
  codes: {
    too_many_items: {
      title: 'More items than ports',
      cause: 'The list has more items than For each has ports, and the brick is set to fail in that case.',
      remedy: 'Raise “Items”, slice or filter the list first, or ignore the extra items. A Loop handles up to 256 items.',
    },
  },
  summaryPhrase: ({ items }) => `take up to ${items} items one by one`,
  editor: {
    autoWireHints: { aside: ['count'] },
    subtitle: ({ items }) => `Up to ${items} items`,
    rows: ({ more }) => [{ label: 'If there are more', value: more }],
  },
  execute({ config, inputs, explain }): PortValues {
    const { value } = inputs
    if (!Array.isArray(value))
      throw new Fault('bad_input', 'What arrived at For each is not a list.', { remedy: 'Select an array with JSON select.' })
    const limitedItems = value.slice(0, config.items)
    if (value.length > config.items && config.more === 'fail')
      throw new Fault('too_many_items', `The list has ${value.length} items, and ${config.items} are expected at most.`, {
        remedy: 'Raise “Items”, or slice the list first. A Loop runs the same bricks for each of up to 256 items.',
      })
    explain(
      limitedItems.length < value.length
        ? `${limitedItems.length} of ${value.length} items taken`
        : `the list has ${value.length} item${value.length === 1 ? '' : 's'}`,
    )
    return { ...Object.fromEntries(limitedItems.map((item, at) => [`item${at + 1}`, item])), count: String(limitedItems.length) }
  },
})

const itemType = ({ value }: InputTypes): string => (value?.kind === 'list' ? formatType(value.of) : 'json')
