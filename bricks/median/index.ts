import * as z from 'zod'
import { decimalSetting, defineBrick, formatType, MEDIAN_CONVENTIONS } from '../kit'
import { agreeBy, median } from '../kit/agree'
import { computedType } from '../kit/numbers/amounts'

/** Agrees on the median of the workers’ values. The rule is in kit/agree/median.ts. */
const agreeOnMedian = agreeBy(median)

export default defineBrick({
  id: 'median',
  version: 1,
  kind: 'agree',
  title: 'Median',
  summary: 'Agrees on the median of the workers’ values, without outliers.',
  keywords: ['consensus', 'aggregate', 'average', 'quorum'],
  icon: 'merge',
  needs: [],
  config: z.object({
    maxDispersion: decimalSetting().default('2').meta({
      title: 'Tolerance',
      widget: 'number',
      unit: '%',
      description: 'A value that is further than this from the median is excluded as an outlier.',
    }),
    convention: z.enum(MEDIAN_CONVENTIONS).default('lower').meta({
      title: 'Median of an even count',
      widget: 'select',
      description: 'The lower or upper of the two middle values, or their mean. Chainlink OCR uses the upper one.',
      advanced: true,
    }),
    maxDispersionAbs: decimalSetting().default('0').meta({
      title: 'Absolute tolerance',
      widget: 'number',
      description: 'Also accepts values within this distance of the median. Use it for values near zero.',
      advanced: true,
    }),
    // This setting has no default, so that existing bundles keep their ids.
    optional: z.boolean().optional().meta({
      title: 'Skip if not agreed',
      widget: 'toggle',
      description: 'Without a quorum for this value, only the bricks after it are skipped, and the rest of the run goes on.',
      advanced: true,
    }),
  }),
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  // The mean of two values can have one more decimal than either, so its type loses the fixed scale.
  outputs: ({ config, inputs }) => ({
    value: config.convention === 'mean-of-two' ? computedType(inputs.value) : inputs.value ? formatType(inputs.value) : 'decimal',
  }),
  summaryPhrase: ({ maxDispersion }) => `take the median of the values within ${maxDispersion}\u00a0%`,
  editor: {
    subtitle: () => 'Agree',
    rows: ({ maxDispersion, convention }) => [
      { label: 'Tolerance', value: `${maxDispersion}\u00a0%` },
      { label: 'Even count', value: convention, unlessDefault: 'convention' },
    ],
  },
  flow: { isOptional: ({ optional }) => optional === true },
  agree: agreeOnMedian,
  agreement: { remedy: 'Raise “Tolerance” in Median, or use sources that differ less.' },
})
