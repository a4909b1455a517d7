import { zeroHash } from 'viem'
import { Fault, type SettleContext, truncate } from '../kit'
import type { AccountRow, RowRefusal } from '../kit/definition/account'
import { checkFilterFields } from '../kit/pay-list/filters'
import { readItemField } from '../kit/safe/argument-source'
import { idInRound } from '../kit/safe/round-id'
import { foldId, respelledRefusal } from '../kit/safe/spelling'
import type { SafeCallsConfig } from './config'
import { itemChecker, payListOf } from './confirmed-list'
import { canonicalId, hashName } from './item-id'
import { encodeCall, listOf, naming, textOf } from './items'
import { type ListedCall, readCalls } from './listed-calls'
import { refuseRepeatedInRound, roundOfInput, roundOfItem, roundSourceOf } from './rounds'
import { fieldOf, type Typed } from './values'

/** What the rows of a list are read from. */
export type RowContext = Pick<SettleContext<SafeCallsConfig>, 'config' | 'inputs' | 'inputTypes' | 'filterFields'>

/**
 * Reads each row of the list independently, so a row that cannot be paid has a refusal and holds up no other. A row that is listed twice is
 * kept once, except in a round, and one that pays zero is left out.
 * @throws {Fault} if the input is not a list, or if no row has an id, which points to a wrong setting.
 */
export function readRows(context: RowContext): AccountRow[] {
  const calls = readCalls(context.config)
  const items = listOf(context)
  const check = itemChecker(context.config, items)
  const round = roundOfInput(context)
  const listed = items.map((item, index) => readRow({ ...context, round }, calls, item, index, check))
  const { columns } = payListOf(context.config)
  const rows = columns.id === columns.recipient ? separateOtherAssets(listed) : listed
  const refusal = rows.every(({ id }) => id === undefined) ? rows[0]?.refusal : undefined
  if (refusal) throw new Fault(refusal.code, refusal.message, { remedy: refusal.remedy })
  // An id in a round has only one spelling.
  if (roundSourceOf(context.config)) return refuseRepeatedInRound(rows.filter(isDue))
  return refuseRespelled(refuseRepeated(rows).filter(isDue), context.config.caseSensitiveIds)
}

const isDue = ({ refusal, calls }: AccountRow): boolean => refusal !== undefined || calls.length > 0

/** A recipient may be listed once for each asset. The rows in other assets then lose their id, so that they do not hold up the one in ours. */
function separateOtherAssets(rows: readonly AccountRow[]): AccountRow[] {
  const isOther = ({ refusal }: AccountRow) => refusal?.code === 'currency_differs'
  const ownIds = new Set(rows.filter((row) => !isOther(row)).map(({ id }) => id))
  return rows.map((row) => {
    const { id, ...withoutId } = row
    return isOther(row) && ownIds.has(id) ? { ...withoutId, key: zeroHash } : row
  })
}

/** Any fault in here refuses this row alone. */
function readRow(
  { config, inputs, inputTypes, filterFields = [], round }: RowContext & { round: string | undefined },
  calls: readonly ListedCall[],
  item: Typed,
  index: number,
  check: (item: Typed) => Typed,
): AccountRow {
  const row: AccountRow = { index, key: zeroHash, calls: [], ...(round !== undefined && { round }) }
  const attempt = (work: () => void) => {
    try {
      work()
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      row.refusal ??= { code: error.code, message: error.message, remedy: error.remedy }
    }
  }
  attempt(() =>
    naming(`Item ${index + 1} of the list`, () => {
      const listedRound = roundOfItem(config, item)
      if (listedRound !== undefined) row.round = listedRound
      const id = canonicalId(fieldOf(item, readItemField(config.idField)).value)
      row.id = row.round === undefined ? id : canonicalId(idInRound(id, row.round))
      row.key = hashName(row.id)
    }),
  )
  const subject = `Item “${truncate(row.id ?? '', row.round === undefined ? 70 : 110)}”`
  attempt(() => {
    const plain = naming(subject, () => check(item))
    naming(subject, () => checkFilterFields(item.value, filterFields, config.optionalFields ?? []))
    row.calls = calls.flatMap((call) =>
      naming(`${subject}, call ${call.index + 1} (${call.name})`, () => encodeCall(call, { inputs, inputTypes, item: plain }, config)),
    )
  })
  return row
}

/** Nothing shows which of two different rows with one id is right, so both are refused. */
function refuseRepeated(rows: readonly AccountRow[]): AccountRow[] {
  const contents = new Map<string, Set<string>>()
  const distinct = rows.filter(({ id, calls, refusal }) => {
    if (id === undefined) return true
    const [seen, content] = [contents.get(id) ?? new Set<string>(), `${textOf(calls)}/${refusal?.code}`]
    if (seen.has(content)) return false
    contents.set(id, seen.add(content))
    return true
  })
  return distinct.map((row) =>
    row.id !== undefined && contents.get(row.id)?.size !== 1 ? { ...row, refusal: repeatedRefusal(row.id) } : row,
  )
}

const repeatedRefusal = (id: string): RowRefusal => ({
  code: 'item_id_repeated',
  message: `Item “${truncate(id, 70)}”: The list has this id more than once, with different content.`,
  remedy: 'Each id is paid once. Correct the list, or choose an “Id field” that is unique.',
})

/** The first spelling of an id counts, and later ones are refused. */
function refuseRespelled(rows: readonly AccountRow[], isCaseSensitive: boolean): AccountRow[] {
  const spellings = new Map<string, string>()
  return rows.map((row) => {
    if (row.id === undefined) return row
    const folded = foldId(row.id, isCaseSensitive)
    const first = spellings.get(folded) ?? row.id
    spellings.set(folded, first)
    return first === row.id || row.refusal ? row : { ...row, refusal: respelledRefusal(row.id, first, 'is also listed') }
  })
}
