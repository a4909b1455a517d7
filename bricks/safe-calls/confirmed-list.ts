import type { Brick, ConfigIssue } from '../kit'
import { LOCAL_CHAIN } from '../kit/chains/chain-id'
import { payRowChecker } from '../kit/pay-list/check-rows'
import { findOutdated } from '../kit/pay-list/reads'
import type { ListColumns, PayList } from '../kit/pay-list/schema'
import { readItemField } from '../kit/safe/argument-source'
import { TEST_TOKEN_ADDRESS } from '../kit/safe/local-token'
import type { SafeCallsConfig } from './config'
import { maxItemsOf } from './gas'
import { LIST_PORT, readableCalls, valuesTakenBy } from './listed-calls'
import { roundSourceOf } from './rounds'
import type { Typed } from './values'

/** Returns the arguments that come from a row. Those with decimals are amounts. */
const rowArguments = (config: SafeCallsConfig) =>
  readableCalls(config).flatMap((call) =>
    valuesTakenBy(call).flatMap((argument) => {
      const { source, name, shape, decimalsOf, setting } = argument
      if (source.from !== 'item') return []
      const decimals = shape.kind === 'integer' && Object.hasOwn(decimalsOf, name) ? decimalsOf[name] : undefined
      const token = call.spends?.amount === argument ? call.spends.asset : call.settings.contract.toLowerCase()
      return {
        field: source.field,
        decimals,
        token,
        isSpent: call.spends?.amount === argument,
        isAddress: shape.kind === 'address',
        path: ['calls', call.index, ...setting.split('.')],
      }
    }),
  )

/** Describes how the settings read a row. */
export function payListOf(config: SafeCallsConfig): PayList {
  const { chain, confirmedList, caseSensitiveIds, optionalFields = [] } = config
  const all = rowArguments(config)
  const id = readItemField(config.idField)
  const amounts = all.flatMap(({ field, token, decimals }) => (decimals === undefined ? [] : { field, token, decimals }))
  const fields = all.flatMap(({ field, decimals }) => (decimals === undefined ? field : []))
  const { field: roundField, input: roundPort } = roundSourceOf(config) ?? {}
  const paid = all.find(({ decimals }) => decimals !== undefined)
  const isTestToken = chain === LOCAL_CHAIN && paid?.token === TEST_TOKEN_ADDRESS
  return {
    port: LIST_PORT,
    reads: { chain, id, fields: roundField ? [...fields, roundField] : fields, amounts },
    columns: { id, recipient: all.find(({ isAddress }) => isAddress)?.field, amount: amounts[0]?.field },
    rounds: { namedBy: config.rounds, field: roundField, port: roundPort },
    confirmed: confirmedList && caseSensitiveIds ? { ...confirmedList, idCase: 'mixed' } : confirmedList,
    optionalFields,
    rowsPerReport: maxItemsOf(config),
    isStandIn: isTestToken || !paid?.isSpent,
  }
}

/** Returns the settings that make the calls read these columns. Arguments that shared a column still do. */
export function columnSettings(config: SafeCallsConfig, chosen: ListColumns) {
  const { columns } = payListOf(config)
  const changed = rowArguments(config).flatMap(({ field, path, isAddress }) => {
    const role = isAddress ? 'recipient' : 'amount'
    const next = field === columns[role] ? (chosen[role] ?? field) : field
    return next === field ? [] : { path, value: next === '' ? '{{item}}' : `{{item.${next}}}` }
  })
  const { id } = chosen
  return id === undefined
    ? changed
    : [{ path: ['idField'], value: id === '' ? 'item' : readItemField(id) === id ? id : `item.${id}` }, ...changed]
}

/** Returns the check of one item against the confirmation, which gives the item with plain amounts, or throws a `Fault`. */
export function itemChecker(config: SafeCallsConfig, items: readonly Typed[]): (item: Typed) => Typed {
  const check = payRowChecker(
    items.map(({ value }) => value),
    payListOf(config),
  )
  return (item) => ({ ...item, value: check(item.value) })
}

/** Warns of a list that nobody has confirmed with these settings. */
export function checkConfirmation(config: SafeCallsConfig): ConfigIssue[] {
  if (!config.forEach) return []
  const warning = { severity: 'warning', path: 'confirmedList' } as const
  if (!config.confirmedList) {
    const message =
      'The list is not confirmed, so nothing says that its amounts are in this token. Choose “Confirm the source”, or run “phat confirm” on the workflow.'
    return [{ code: 'list_unconfirmed', ...warning, message }]
  }
  const change = findOutdated(payListOf(config))
  const message = `The list’s confirmation is outdated, because ${change}. Confirm it again. Until then, every row that names a currency is refused.`
  return change ? [{ code: 'confirmation_outdated', ...warning, message }] : []
}

/** The codes of a list’s confirmation. */
export const confirmationCodes: NonNullable<Brick['codes']> = {
  list_unconfirmed: {
    title: 'The pay list is not confirmed',
    cause:
      'Nobody has checked the list’s columns, currency and number format against the token. Plain numbers and dollars are paid as whole tokens.',
    remedy: 'Choose “Confirm the source” in Safe calls, or run “phat confirm” on the workflow.',
  },
  confirmation_outdated: {
    title: 'The pay list was confirmed with other settings',
    cause: 'The token, its decimals, the chain or a column has changed since the list was confirmed.',
    remedy: 'Confirm the list again, or undo the change.',
  },
  currency_differs: {
    title: 'A row is in another currency',
    cause:
      'The row’s sign, code or currency column is not the confirmed currency, or the row is for another token, the chain’s coin or an NFT. Amounts are never converted. The other rows are paid.',
    remedy: 'Correct the row, or pay it with another job. If the token is in this currency, confirm the list with it.',
  },
  amount_format: {
    title: 'A row’s amount has another format',
    cause:
      'The amount is no number, has another decimal mark than the list, or can be read in two ways, as 1,234 can. The other rows are paid.',
    remedy: 'Write the amount as the other rows do, or confirm the list again.',
  },
  row_damaged: {
    title: 'A row of the file may be damaged',
    cause:
      'The file may end in the middle of the row, its cells do not fit the columns, or it matches a filter only in another case. The other rows are paid.',
    remedy: 'Correct the row, and end the file with a line break. If its program never writes one, confirm the list.',
  },
  id_case_changed: {
    title: 'An id is in another case',
    cause: 'The confirmed ids were all in lower case, or all in upper case. The chain would take this spelling for a new id.',
    remedy: 'Write the id as before. If it is a new id, confirm the list again, with ids in mixed case.',
  },
}
