import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import { withPow } from './power-signs'
import { TIME_FUNCTIONS } from './time-functions'

/** Converts a formula’s compile error to a config issue at `path`. If the formula uses `^` or `**`, the issue offers a fix with `pow()`. */
export function formulaIssue(error: unknown, expression: string, path: string): ConfigIssue {
  const { code, message, facts } = Fault.from(error)
  if (TIME_FUNCTIONS.has(facts.unknownFunction ?? ''))
    return { code, path, message: message.replace('.', ' in this version. Upgrade the brick to use it.') }
  const corrected = withPow(expression)
  return { code, message, path, ...(corrected === undefined ? {} : { fix: { title: 'Write it with pow()', path, value: corrected } }) }
}
