import * as z from 'zod'
import { type ConfigIssue, compareDecimals, decimalSetting, durationSetting, isDecimal, readDecimal, signedDecimalSetting } from '../kit'

const isPositivePercent = (text: string): boolean => text !== '0' && decimalSetting().safeParse(text).success

const rangeEnd = () =>
  z
    .string()
    .refine((text) => text === '' || isDecimal(text), 'Use a plain number such as -0.5, or leave it empty.')
    .optional()

export const configSchema = z.object({
  percent: z
    .string()
    .refine((text) => text === '' || isPositivePercent(text), 'Use a plain number above 0, such as 2.5, or leave it empty.')
    .default('10')
    .meta({
      title: 'Max jump',
      widget: 'number',
      unit: '%',
      description: 'The max change from the last written value.',
      placeholder: 'no limit',
    }),
  expectedMin: rangeEnd().meta({
    title: 'Expected min',
    widget: 'number',
    placeholder: 'no limit',
    description: 'A lower value is held. Releasing it moves this limit below that value. A min above 0 always refuses 0 and less.',
  }),
  expectedMax: rangeEnd().meta({
    title: 'Expected max',
    widget: 'number',
    placeholder: 'no limit',
    description: 'A higher value is held. Releasing it moves this limit above that value.',
  }),
  releaseAfterMs: durationSetting(1000, 31_536_000_000).optional().meta({
    title: 'Release after',
    widget: 'duration',
    unit: 'ms',
    description: 'A held value passes once it has lasted this long. If this is empty, only you can release it.',
  }),
  acceptedValue: signedDecimalSetting().optional().meta({
    title: 'Accepted value',
    widget: 'number',
    description: 'A held value to let through with a new version. “Release” on the deployment’s page needs none.',
    advanced: true,
  }),
  acceptedHold: z.iso.datetime('Use the time that “phat deployments --json” gives, such as 2026-11-20T12:00:00.250Z.').optional().meta({
    title: 'Accepted hold',
    widget: 'text',
    description: 'The time at which that hold began. The acceptance applies to no other hold.',
    advanced: true,
  }),
  proposed: z.boolean().optional().meta({
    title: 'Proposed for one provider',
    widget: 'toggle',
    description: 'The editor removes a proposed range when you add an independent source. Editing the range turns this off.',
    advanced: true,
  }),
})

export type Config = z.output<typeof configSchema>

/** Reports half an acceptance, an unusable range, and a limit that no fall can exceed. */
export function checkConfig(config: Config): ConfigIssue[] {
  const { percent, expectedMin, acceptedValue, acceptedHold } = config
  const issues = checkRange(config)
  if ((acceptedValue === undefined) !== (acceptedHold === undefined))
    issues.push({
      code: 'bad_value',
      message: 'Accepted value and Accepted hold only work together. Enter both as “phat deployments --json” gives them, or clear both.',
      path: acceptedValue === undefined ? 'acceptedValue' : 'acceptedHold',
    })
  if (percent !== '' && !(Number(expectedMin) > 0) && compareDecimals(readDecimal(percent), readDecimal('100')) >= 0)
    issues.push({
      code: 'jump_limit_wide',
      severity: 'warning',
      message: `A fall to 0 is a change of 100\u00a0%, so a limit of ${percent}\u00a0% lets it through. Use less than 100\u00a0%.`,
      path: 'percent',
    })
  return issues
}

function checkRange({ percent, expectedMin: min, expectedMax: max }: Config): ConfigIssue[] {
  const issue = (path: string, message: string) => [{ code: 'bad_value', path, message }]
  if (!min && !max && percent === '')
    return issue('percent', 'Nothing would be held. Enter a Max jump, an Expected min or an Expected max.')
  return !min || !max || compareDecimals(readDecimal(min), readDecimal(max)) < 0
    ? []
    : issue('expectedMin', `Expected min (${min}) must be below Expected max (${max}).`)
}
