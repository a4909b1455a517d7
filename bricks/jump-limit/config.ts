import * as z from 'zod'
import { type ConfigIssue, compareDecimals, decimalSetting, durationSetting, readDecimal, signedDecimalSetting } from '../kit'

export const configSchema = z.object({
  percent: decimalSetting()
    .refine((percent) => percent !== '0', 'Use more than 0, because a limit of 0 would hold every change.')
    .default('10')
    .meta({ title: 'Max jump', widget: 'number', unit: '%', description: 'The max change from the last written value.' }),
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
})

export type Config = z.output<typeof configSchema>

/** Reports half an acceptance, and a limit that no fall can exceed. */
export function checkConfig({ percent, acceptedValue, acceptedHold }: Config): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  if ((acceptedValue === undefined) !== (acceptedHold === undefined))
    issues.push({
      code: 'bad_value',
      message: 'Accepted value and Accepted hold only work together. Enter both as “phat deployments --json” gives them, or clear both.',
      path: acceptedValue === undefined ? 'acceptedValue' : 'acceptedHold',
    })
  if (compareDecimals(readDecimal(percent), readDecimal('100')) >= 0)
    issues.push({
      code: 'jump_limit_wide',
      severity: 'warning',
      message: `A fall to 0 is a change of 100\u00a0%, so a limit of ${percent}\u00a0% lets it through. Use less than 100\u00a0%.`,
      path: 'percent',
    })
  return issues
}
