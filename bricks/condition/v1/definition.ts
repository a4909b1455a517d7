import { type ConfigIssue, defineBrick, Fault, type InputTypes } from '../../kit'
import { checkSs58Literals } from '../../kit/chains/ss58-setting'
import { checkUnits, isTextLike } from '../check'
import { type ConditionConfig, conditionConfig, takesRight } from '../config'
import { condition } from '../definition'
import { checkOperands, compareValues } from './compare'
import { warnOfOtherBranch } from './differences'

/**
 * Defines version 1 or 2, which guess a value’s type from its spelling. In version 2, all spellings of an address or a `bytes32` symbol are
 * equal, and a wired null is refused.
 */
export const conditionAt = (version: 1 | 2) =>
  defineBrick({
    ...condition,
    version,
    config: conditionConfig,
    editor: { ...condition.editor, initialSettings: {} },
    inputs: {
      left: { title: 'Value', accepts: ['any'] },
      right: { title: 'Compared with', accepts: ['any'], optional: true },
    },
    check: ({ config, inputs }) => [...checkSettings(config, inputs, version > 1), ...checkAccounts(config, inputs)],
    execute(context) {
      const { config, inputs, inputName, explain } = context
      if (version > 1 && inputs.right === null && takesRight(config.operator))
        throw new Fault('bad_condition', 'The value wired to “Compared with” is null, so there is nothing to compare with.', {
          remedy: 'Check why the brick before this one returned null, or remove the wire to compare with the “Compare to” setting.',
        })
      // Version 1 compares with the setting if the wire carries null, and the setting has no name.
      const nameOf = (port: string) => (port === 'right' && inputs.right === null ? undefined : inputName?.(port))
      const { holds, reason } = compareValues(inputs.left, config.operator, inputs.right ?? config.right, version > 1, nameOf, config.ss58)
      explain(reason)
      warnOfOtherBranch(context, holds, explain)
      return holds ? { true: true } : { false: true }
    },
  })

function checkAccounts({ operator, right, ss58 }: ConditionConfig, inputs: InputTypes): ConfigIssue[] {
  return (operator === 'eq' || operator === 'ne') && !inputs.right ? checkSs58Literals([['right', right]], ss58, inputs.left) : []
}

function checkSettings({ operator, right }: ConditionConfig, { left, right: wired }: InputTypes, anySpelling: boolean): ConfigIssue[] {
  if (!left) return []
  if (anySpelling && (operator === 'eq' || operator === 'ne') && wired && isTextLike(left) && isTextLike(wired)) return []
  const message = checkOperands(left, operator, takesRight(operator) ? (wired ?? right) : undefined)
  if (message === undefined) return wired && takesRight(operator) ? checkUnits(left, wired) : []
  return [{ code: 'bad_condition', message, path: wired === undefined ? 'right' : 'operator' }]
}
