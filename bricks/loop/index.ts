import * as z from 'zod'
import { defineBrick, Fault, formatType, type InputTypes, type PortValues } from '../kit'
import { ANY_LIST } from '../kit/types/list-types'

/** The upper limit of the setting `most` (“Max items”). */
export const MAX_ITEMS = 256

export default defineBrick({
  id: 'loop',
  version: 1,
  kind: 'transform',
  title: 'Loop',
  summary: 'Runs the bricks after it once for each item of a list, up to 256. Collect gathers the results.',
  icon: 'repeat',
  keywords: ['for each', 'repeat', 'iterate', 'array', 'map'],
  needs: [],
  config: z.object({
    most: z.int().min(1).max(MAX_ITEMS).default(64).meta({
      title: 'Max items',
      widget: 'number',
      description: 'A longer list fails. The permissions that you sign allow the requests for this many items.',
    }),
  }),
  inputs: { value: { title: 'List', accepts: ANY_LIST } },
  outputs: ({ inputs }) => ({ item: itemType(inputs) }),
  loop: { end: 'opens', mostItems: ({ most }) => most },
  codes: {
    loop_too_long: {
      title: 'The list is too long for the loop',
      cause: 'The list has more items than the Loop’s “Max items”. Dropping some would give a wrong result.',
      remedy: `Raise “Max items”, up to ${MAX_ITEMS}, or filter or slice the list first.`,
    },
  },
  summaryPhrase: ({ most }) => `for each item of a list, up to ${most}`,
  editor: {
    subtitle: ({ most }) => `Each of up to ${most} items`,
  },
  execute({ config, inputs }): PortValues {
    const { value } = inputs
    if (!Array.isArray(value))
      throw new Fault('bad_input', 'What arrived at Loop is not a list.', { remedy: 'Select an array with JSON select.' })
    if (value.length > config.most)
      throw new Fault('loop_too_long', `The list has ${value.length} items, and Loop takes ${config.most} at most.`, {
        remedy:
          value.length > MAX_ITEMS ? 'Filter or slice the list first.' : `Set “Max items” to ${value.length}, or slice the list first.`,
      })
    return { item: value }
  },
})

const itemType = ({ value }: InputTypes): string => (value?.kind === 'list' ? formatType(value.of) : 'json')
