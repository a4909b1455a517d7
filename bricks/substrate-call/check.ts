import { type ConfigIssue, Fault } from '../kit'
import { callRefused, whyCallRefused, whyValuesRefused } from '../kit/substrate/call-payload-rules'
import { readCallValues } from '../kit/substrate/call-payload-values'
import type { Excerpt } from '../kit/substrate/excerpt-schema'
import { argumentsOf, encodeField } from '../kit/substrate/fields'
import { readArgument } from '../kit/substrate/read-argument'
import { argumentText, checkEntrySettings } from '../kit/substrate/settings'
import type { SubstrateCallConfig } from './config'
import { feeOf } from './encode'

/** Reports a call that workflows may not send, arguments that cannot be encoded, and an incomplete XCM message. */
export function checkCall(config: SubstrateCallConfig): ConfigIssue[] {
  const { mode, entry } = config
  if (mode === 'transact') return checkTransact(config)
  if (!entry) return checkEntrySettings(config)
  const refusedAt = (path: string, reason: string) => [{ code: 'call_refused', path, message: callRefused(entry, reason).message }]
  const byName = whyCallRefused(entry)
  if (byName) return refusedAt('entry', byName)
  const byValue = whyValuesRefused(choicesInSettings(config, entry))
  return byValue ? refusedAt('arguments', byValue) : checkEntrySettings(config)
}

/** Returns the enum variants and true flags in the arguments that the settings give. Wired arguments are checked in each run instead. */
function choicesInSettings(config: SubstrateCallConfig, entry: Excerpt): Set<string> {
  return new Set(
    argumentsOf(entry).flatMap((field) => {
      const text = argumentText(config, field)
      if (text === undefined) return []
      try {
        const bytes = encodeField(entry, field, readArgument(entry, field, text), config.amounts)
        return [...readCallValues({ types: entry.types, fields: [[field.name, field.typeId]] }, bytes).choices]
      } catch (error) {
        // `checkEntrySettings` reports a text that cannot be encoded.
        if (error instanceof Fault) return []
        throw error
      }
    }),
  )
}

function checkTransact(config: SubstrateCallConfig): ConfigIssue[] {
  const issue = (path: string, message: string): ConfigIssue[] => [{ code: 'transact_incomplete', path, message }]
  return [
    ...(config.destination === 'parachain' && config.parachain === undefined
      ? issue('parachain', 'Enter the destination’s parachain id.')
      : []),
    ...(feeOf(config) === undefined
      ? issue('fee', `The fee must be above 0, have at most ${config.feeDecimals} decimals and fit in a u128.`)
      : []),
    ...(config.refundTo === '' ? issue('refundTo', 'Enter an account that you control on the destination, for the unused fee.') : []),
  ]
}
