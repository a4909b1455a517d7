import { defineBrick, type SettleCall, type SettleContext, type SettleSpec } from '../kit'
import type { AccountList, AccountRow } from '../kit/definition/account'
import type { DataTraits } from '../kit/definition/data'
import { encodeSafePayload } from '../kit/safe/payload'
import { summarizeItems } from '../kit/safe/summary'
import { accountOf } from './account'
import { type SafeCallsV2Config, safeCallsV2Config } from './config'
import { checkConfirmation, columnSettings, confirmationCodes, type ListRules, payListOf } from './confirmed-list'
import { shared, singleReport } from './definition'
import { describeRow } from './describe'
import { maxItemsOf, reportGas } from './gas'
import { encodeItems } from './items'
import { LIST_PORT, readCalls } from './listed-calls'
import { paydayInput } from './payday'
import { ROUND_PORT, roundOfInput, roundSourceOf } from './rounds'
import { type RowContext, readRows } from './rows'

/** Version 2 pays the rows of a list independently. Jobs and ids have the same hashes as in version 1. */
export default defineBrick({
  ...shared,
  version: 2,
  summary: 'Pays each item of a list once, or makes ordered calls, from your Safe. Experimental.',
  config: safeCallsV2Config,
  settingConditions: {
    ...shared.settingConditions,
    caseSensitiveIds: { forEach: ['true'] },
    optionalFields: { forEach: ['true'] },
    confirmedList: { forEach: ['true'] },
  },
  check: (context) => [...(shared.check?.(context) ?? []), ...checkConfirmation(context.config)],
  codes: { ...shared.codes, ...confirmationCodes },
  ...payingRows({ checksAssets: false, dropsUnreadFields: false, countsPayments: false }),
})

/** Returns the parts of a definition that pay a list row by row. */
export function payingRows(listRules: ListRules): { data: DataTraits<SafeCallsV2Config>; settle: SettleSpec<SafeCallsV2Config> } {
  const payableItems = (context: RowContext) =>
    context.config.forEach ? readRows(context, listRules).filter(({ refusal }) => !refusal) : encodeItems(context)
  return {
    data: {
      ...shared.data,
      payList: (config) => (config.forEach ? { ...payListOf(config), ...listRules } : undefined),
      columnSettings,
      previewRows: (config, rows, filterFields = []) =>
        readRows({ config, inputs: { [LIST_PORT]: rows, [ROUND_PORT]: 'this round' }, inputTypes: {}, filterFields }, listRules),
    },
    settle: {
      ...singleReport,
      paydayInput,
      outcomePort: 'summary',
      items: (context) => payableItems(context).map(({ id, key }) => ({ ...(id !== undefined && { id }), key })),
      assumeDelivered: (context) =>
        summarizeItems(
          payableItems(context).flatMap(({ id }) => id ?? []),
          [],
        ),
      call: (context) => (context.config.forEach ? payList(context, listRules) : singleReport.call(context)),
    },
  }
}

/** The rows that repeat an id in a round share one refusal and all their calls, so the first stands for them. */
function firstOfEachId(rows: readonly AccountRow[]): AccountRow[] {
  const firsts = new Map(rows.toReversed().map((row) => [row.id, row]))
  return rows.filter((row) => row.id === undefined || firsts.get(row.id) === row)
}

function payList(context: SettleContext<SafeCallsV2Config>, listRules: ListRules): SettleCall {
  const { config, inputTypes, constants = {}, run } = context
  const { safe, job, rules } = accountOf({ config, inputs: inputTypes, constants })
  const rows = readRows(context, listRules)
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
