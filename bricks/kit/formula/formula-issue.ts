import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import { withPow } from './power-signs'

/** Converts a formula’s compile error to a config issue at `path`. If the formula uses `^` or `**`, the issue offers a fix with `pow()`. */
export function formulaIssue(error: unknown, expression: string, path: string): ConfigIssue {
  const { code, message } = Fault.from(error)
  const corrected = withPow(expression)
  return { code, message, path, ...(corrected === undefined ? {} : { fix: { title: 'Write it with pow()', path, value: corrected } }) }
}
