import type { Migrate, Migration, StoredBrick } from '../kit'
import { unlessInvalid, verdictOf } from '../kit/abi/migrate'
import { encodeShortText } from '../kit/abi/short-text'
import type { Shape } from '../kit/codec/shape'
import { isAddressColumn } from '../kit/pay-list/asset-columns'
import { otherAssetsIn } from '../kit/pay-list/other-assets'
import type { ConfirmedList } from '../kit/pay-list/schema'
import { readTypedText } from '../kit/typed-text'
import { type CallSettings, type SafeCallsConfig, safeCallsConfig } from './config'
import { payListOf } from './confirmed-list'
import { readableCalls } from './listed-calls'

/**
 * Every version has the same job id, rules and paid ids. Version 1 paid a list all or nothing. Version 2 paid rows of other assets, which
 * are refused now. Both took any short value for a `bytes32` as text.
 */
export const migrate: Migrate = (stored) => ({ ...migrateSettings(stored), guessedInputTypes: true })

function migrateSettings(stored: StoredBrick): Migration {
  const settings = { ...stored.settings }
  const config = safeCallsConfig.safeParse(settings).data
  if (!config) return { verdict: 'same', settings }
  const calls = withTextsAsHex(config)
  if (calls.some((call, index) => call !== config.calls[index])) settings.calls = calls
  if (stored.version === 1) return { ...verdictOf(describeAllOrNothing(config, stored)), settings }
  if (!config.forEach || !config.confirmedList) return { verdict: 'same', settings }
  const others = otherAssetsIn(config.confirmedList.currency, payListOf(config))
  const change =
    others[0] &&
    `The list was confirmed with ${others[0]} as its currency, so that token’s rows were paid in this job’s. They are refused now.`
  return { ...verdictOf(change), settings: { ...settings, confirmedList: checkingAssets(config.confirmedList, others) } }
}

/** Says how version 1 differs. Its owner may have paid a refused list by hand, so no list goes on without a new signature. */
function describeAllOrNothing({ forEach }: SafeCallsConfig, { isWired }: StoredBrick): string {
  return [
    forEach &&
      'A list that was too long, or had an invalid row, paid nothing. Each valid row is now paid, so remove any that you have paid in another way.',
    isWired('summary') && '“summary” now also reports failures, so a step that needs a payment must wait for “delivered”.',
  ]
    .filter(Boolean)
    .join(' ')
}

/** Version 2 could confirm another token’s address as the currency, and ignored a column of addresses if another column was chosen. */
function checkingAssets({ ignoredFields = [], currency, ...confirmed }: ConfirmedList, others: readonly string[]): ConfirmedList {
  const ignored = ignoredFields.filter((field) => !isAddressColumn(field))
  return {
    ...confirmed,
    currency: currency.filter((text) => !others.includes(text)),
    ...(ignored.length > 0 && { ignoredFields: ignored }),
  }
}

/** Writes as hex each fixed text for a `bytes32` that today’s reader would refuse or change. The Safe has granted exactly those bytes. */
function withTextsAsHex(config: SafeCallsConfig): CallSettings[] {
  const calls = [...config.calls]
  for (const { index, args, settings } of readableCalls(config)) {
    const respelled = args.flatMap(({ name, shape, source }) => {
      const isText = shape.kind === 'bytes' && shape.size === 32 && source.from === 'fixed' && !/^\s*(?:0x|$)|\{\{/i.test(source.text)
      const hex = isText ? encodeShortText(source.text, 32) : undefined
      return isText && hex && !isReadAs(hex, shape, source.text) ? [[name, hex]] : []
    })
    if (respelled.length > 0) calls[index] = { ...settings, args: { ...settings.args, ...Object.fromEntries(respelled) } }
  }
  return calls
}

function isReadAs(hex: string, shape: Shape, text: string): boolean {
  return unlessInvalid(() => [readTypedText(shape, text, { isAbi: true })])[0] === hex
}
