import { type ConfigIssue, compilePath, Fault } from '../kit'
import type { JsonSelectConfig } from './config'
import { convert } from './convert'
import { defaultResult, readDefault } from './select'
import { standardDefault, standardResult, withStandardDefaults } from './typed-defaults'

/** Reports a path that does not parse, and defaults that cannot be read or do not fit the type. */
export function checkSettings(config: JsonSelectConfig): ConfigIssue[] {
  const faults = {
    itemDefault: config.ifMissing === 'default' && faultOf(() => standardDefault(config.itemDefault, config)),
    defaultValue: config.ifNone === 'default' && faultOf(() => standardResult(config)),
  }
  const issues = Object.entries(faults).flatMap(([path, fault]) =>
    fault ? [{ code: 'bad_default', path, message: `The default cannot be read. ${fault.message} ${fault.remedy}` }] : [],
  )
  return issues.length > 0 ? issues : checkStandardSettings(withStandardDefaults(config))
}

/** Checks settings whose defaults have their standard spelling. */
function checkStandardSettings(config: JsonSelectConfig): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const badPath = faultOf(() => compilePath(config.path))
  if (badPath) issues.push({ code: badPath.code, message: badPath.message, path: 'path' })
  const message = `The default must be a value of type ${config.as === 'same' ? 'json' : config.as}.`
  if (config.ifMissing === 'default' && faultOf(() => convert(readDefault(config.itemDefault, config), config)))
    issues.push({ code: 'bad_default', message, path: 'itemDefault' })
  if (config.ifNone === 'default' && faultOf(() => defaultResult(config)))
    issues.push({ code: 'bad_default', message, path: 'defaultValue' })
  if (config.ifNone === 'empty' && config.take !== 'all')
    issues.push({
      code: 'bad_default',
      message: 'An empty list can be output only if “If several match” is set to all.',
      path: 'ifNone',
      fix: { title: 'Take all matches', path: 'take', value: 'all' },
    })
  return issues
}

function faultOf(attempt: () => unknown): Fault | undefined {
  try {
    attempt()
    return undefined
  } catch (error) {
    return Fault.from(error)
  }
}
