import type { SettleCall, SettleContext, SettleSpec } from '../kit'
import { trustsItsBytes } from '../kit/abi/trusted-bytes'
import { isOpaque } from '../kit/codec/shape'
import type { AccountList, AccountRow } from '../kit/definition/account'
import { RESULT_OUTPUTS } from '../kit/definition/write-result'
import { warnOfId } from '../kit/safe/id-texts'
import { EXECUTE_SIGNATURE, encodeSafePayload } from '../kit/safe/payload'
import { summarizeItems } from '../kit/safe/summary'
import { accountOf } from './account'
import type { SafeCallsConfig } from './config'
import { describeCalls, describeRow } from './describe'
import { checkFilters } from './filter-warning'
import { maxItemsOf, reportGas } from './gas'
import { encodeSingleItem, listedKeys } from './items'
import { layoutOf } from './layout'
import { readCalls, wiredArguments } from './listed-calls'
import { paydayInput } from './payday'
import { resultsOf } from './results'
import { roundOfInput, roundSourceOf, warnOfRecipientIds } from './rounds'
import { type RowContext, readRows } from './rows'

/** How the brick’s calls become reports. */
export const settle: SettleSpec<SafeCallsConfig> = {
  interface: () => EXECUTE_SIGNATURE,
  signature: () => EXECUTE_SIGNATURE,
  account: accountOf,
  items: (context) => payableItems(context).map(({ id, key }) => ({ ...(id !== undefined && { id }), key })),
  paydayInput,
  listedKeys,
  describe: describeCalls,
  layout: layoutOf,
  results: resultsOf,
  warnOfId,
  warnOfPolledIds: warnOfRecipientIds,
  checkFilters,
  decimals: (config) =>
    Object.fromEntries(
      wiredArguments(config).flatMap(({ port, argument: { name, decimalsOf } }) =>
        Object.entries(decimalsOf).flatMap(([path, decimals]) => (path === name ? [[port, decimals]] : [])),
      ),
    ),
  unverifiedInputs(config) {
    const wired = wiredArguments(config)
    return [...new Set(wired.map(({ port }) => port))].filter((port) =>
      wired.every(
        ({ port: other, argument, call: { abi } }) => other !== port || (isOpaque(argument.shape) && !(abi && trustsItsBytes(abi))),
      ),
    )
  },
  resultOutputs: { ...RESULT_OUTPUTS, paid: 'list<text>', skipped: 'list<text>', summary: 'text' },
  outcomePort: 'summary',
  assumeDelivered: (context) =>
    summarizeItems(
      payableItems(context).flatMap(({ id }) => id ?? []),
      [],
    ),
  deliveryGas: (config) => reportGas(config, maxItemsOf(config)),
  call: (context) => (context.config.forEach ? payList(context) : payOnce(context)),
}

const payableItems = (context: RowContext) =>
  context.config.forEach ? readRows(context).filter(({ refusal }) => !refusal) : encodeSingleItem(context)

function payOnce(context: SettleContext<SafeCallsConfig>): SettleCall {
  const { config, inputTypes, constants = {}, run } = context
  const items = encodeSingleItem(context)
  const { safe, job, rules } = accountOf({ config, inputs: inputTypes, constants })
  const call = { data: encodeSafePayload({ safe, job, run, rules, items }), deliveryGas: reportGas(config, items.length) }
  if (items.length > 0) return call
  return { ...call, nothingDue: 'The amount is 0, so there is nothing to pay.' }
}

/** The rows that repeat an id in a round share one refusal and all their calls, so the first stands for them. */
function firstOfEachId(rows: readonly AccountRow[]): AccountRow[] {
  const firsts = new Map(rows.toReversed().map((row) => [row.id, row]))
  return rows.filter((row) => row.id === undefined || firsts.get(row.id) === row)
}

function payList(context: SettleContext<SafeCallsConfig>): SettleCall {
  const { config, inputTypes, constants = {}, run } = context
  const { safe, job, rules } = accountOf({ config, inputs: inputTypes, constants })
  const rows = readRows(context)
  const round = roundOfInput(context)
  const list: AccountList = {
    rows: roundSourceOf(config) ? firstOfEachId(rows) : rows,
    ...(round !== undefined && { round }),
    rowsPerReport: maxItemsOf(config),
    isCaseSensitive: config.caseSensitiveIds,
    describe: ({ calls }) => describeRow(readCalls(config), calls),
    encode: (items) => ({ data: encodeSafePayload({ safe, job, run, rules, items }), deliveryGas: reportGas(config, items.length) }),
  }
  const first = list.rows.filter(({ refusal }) => !refusal).slice(0, list.rowsPerReport)
  return { ...list.encode(first), list, ...(list.rows.length === 0 && { nothingDue: 'The list has nothing to pay.' }) }
}
