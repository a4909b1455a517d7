import type { SettingRoles } from '../kit/definition/data'
import { readItemField } from '../kit/safe/argument-source'
import type { SafeCallsConfig } from './config'

/** The job, the ids and the calls’ arguments are the content. The allowances are left to the check of what the Safe has granted. */
export function settingRoles(config: SafeCallsConfig): SettingRoles {
  const { calls, period: _period, maxItems, caseSensitiveIds, optionalFields, confirmedList, ...content } = config
  return {
    content: {
      ...content,
      safe: config.safe.toLowerCase(),
      job: config.job.trim(),
      idField: readItemField(config.idField),
      calls: calls.map(({ allowance: _allowance, gas: _gas, ...call }) => call),
    },
    selection: { maxItems, caseSensitiveIds, optionalFields, confirmedList, calls: calls.map(({ gas }) => gas ?? null) },
  }
}
