import * as z from 'zod'
import { defineBrick, formatType, type InputTypes } from '../kit'
import { agreeBy, mode } from '../kit/agree'

export default defineBrick({
  id: 'mode',
  version: 1,
  kind: 'agree',
  title: 'Mode',
  summary: 'Agrees on the most common value, if a quorum of workers reports it.',
  keywords: ['majority', 'vote', 'consensus', 'aggregate'],
  icon: 'vote',
  needs: [],
  config: z.object({
    ignoreCase: z.boolean().default(false).meta({
      title: 'Ignore case and extra spaces',
      widget: 'toggle',
      description: 'For text: “Rain” and “ rain” count as equal. The result is in lower case.',
    }),
    digits: z.int().min(0).max(36).optional().meta({
      title: 'Round to',
      widget: 'number',
      unit: 'decimals',
      description:
        'For decimals: values that round (half to even) to the same number count as equal. Leave it empty to compare every digit.',
    }),
  }),
  inputs: { value: { title: 'Value', accepts: ['decimal', 'text', 'bool', 'time', 'bytes', 'address(evm)', 'address(substrate)'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'text' }),
  summaryPhrase: ({ digits }) => `take the most common value${digits === undefined ? '' : `, rounded to ${digits} decimals`}`,
  editor: {
    subtitle: () => 'Agree',
    rows: ({ ignoreCase, digits }) => [
      { label: 'Text', value: ignoreCase ? 'case ignored' : 'exact' },
      { label: 'Decimals', value: digits === undefined ? 'every digit' : `rounded to ${digits}`, unlessDefault: 'digits' },
    ],
  },
  agree: (votes, { ignoreCase, digits }, policy, inputTypes) => {
    const effectiveConfig = {
      ignoreCase: ignoreCase && isInputOfKind('text', inputTypes),
      digits: isInputOfKind('decimal', inputTypes) ? digits : undefined,
    }
    return agreeBy(mode)(votes, effectiveConfig, policy)
  },
  agreement: {
    remedy: 'In Mode, turn on “Ignore case and extra spaces” for text, or lower “Round to” for numbers. Or use sources that differ less.',
  },
})

/** The wire’s type decides, so text that looks like a number is still treated as text. */
const isInputOfKind = (kind: 'text' | 'decimal', types: InputTypes | undefined): boolean =>
  types?.value === undefined || types.value.kind === kind
