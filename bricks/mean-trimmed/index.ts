import * as z from 'zod'
import { decimalSetting, defineBrick, formatType, type WireType } from '../kit'
import { agreeBy, meanTrimmed } from '../kit/agree'
import { roundingSetting } from '../kit/numbers/number-settings'

export default defineBrick({
  id: 'mean-trimmed',
  version: 1,
  kind: 'agree',
  title: 'Trimmed mean',
  summary: 'Agrees on the mean of the workers’ values, without outliers and the highest and lowest values.',
  keywords: ['average', 'consensus', 'aggregate'],
  icon: 'scale',
  needs: [],
  config: z.object({
    maxDispersion: decimalSetting().default('2').meta({
      title: 'Tolerance',
      widget: 'number',
      unit: '%',
      description: 'A value that is further than this from the median is excluded as an outlier.',
    }),
    trim: decimalSetting()
      .refine((text) => Number(text) < 50, 'Enter less than 50, so that some values remain.')
      .default('20')
      .meta({
        title: 'Trim from each end',
        widget: 'number',
        unit: '%',
        description: 'Applied after outliers are excluded. At least as many values are trimmed as there may be faulty workers.',
      }),
    digits: z.int().min(0).max(36).default(18).meta({
      title: 'Decimals',
      widget: 'number',
      description: 'The decimal places of the mean. If the values have more, it keeps as many as they have.',
      advanced: true,
    }),
    rounding: roundingSetting().meta({
      title: 'Rounding',
      widget: 'select',
      description: 'How the last digit is rounded.',
      advanced: true,
    }),
    maxDispersionAbs: decimalSetting().default('0').meta({
      title: 'Absolute tolerance',
      widget: 'number',
      description: 'Also accepts values within this distance of the median. Use it for values near zero.',
      advanced: true,
    }),
  }),
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(withoutScale(inputs.value)) : 'decimal' }),
  summaryPhrase: ({ maxDispersion, trim }) =>
    `take the mean of the values within ${maxDispersion}\u00a0%, trimmed by ${trim}\u00a0% at each end`,
  editor: {
    subtitle: () => 'Agree',
    rows: ({ maxDispersion, trim, digits, rounding }) => [
      { label: 'Tolerance', value: `${maxDispersion}\u00a0%` },
      { label: 'Trim from each end', value: `${trim}\u00a0%` },
      { label: 'Decimals', value: `${digits}, ${rounding}` },
    ],
  },
  agree: agreeBy(meanTrimmed),
  agreement: { remedy: 'Raise “Tolerance” in Trimmed mean, or use sources that differ less.' },
})

/** A mean can have more digits than its inputs, so the type loses its fixed scale. */
function withoutScale(type: WireType): WireType {
  return type.kind === 'decimal' && type.unit !== undefined ? { kind: 'decimal', unit: type.unit } : type
}
