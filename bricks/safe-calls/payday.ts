import type { ConfigIssue, InputTypes } from '../kit'
import type { SafeCallsConfig } from './config'
import { ID_PORT } from './listed-calls'

/** Returns the input that receives the scheduled time, if that is the payment’s id. */
export const paydayInput = ({ owedEachTime }: SafeCallsConfig): string | undefined => (owedEachTime ? ID_PORT : undefined)

/** Whether a single payment has an id: a wired one, or the scheduled time. */
export const hasId = (config: SafeCallsConfig, inputs: InputTypes): boolean => Object.hasOwn(inputs, ID_PORT) || config.owedEachTime

/** Refuses a second source of ids beside the scheduled time. */
export function checkPayday({ owedEachTime, forEach }: SafeCallsConfig, inputs: InputTypes): ConfigIssue[] {
  if (!owedEachTime || !(forEach || Object.hasOwn(inputs, ID_PORT))) return []
  const other = forEach
    ? 'each item of a list has its own. Turn it off, and have the list’s ids name their period'
    : 'the input Id has one too. Clear that input, or turn it off'
  return [
    {
      code: 'payday_invalid',
      severity: 'error',
      path: 'owedEachTime',
      message: `“Each scheduled time is owed” makes that time the payment’s id, but ${other}.`,
      fix: { title: 'Turn it off', path: 'owedEachTime', value: false },
    },
  ]
}
