import { rowsAt } from '../../../protocol/agree/due-rows'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { hashCalls, isMarkedDone } from '../../../protocol/settle/safe-batch/batch'
import { leaveOutAdvice, markDoneCall } from '../../../protocol/settle/safe-batch/explain'
import type { HeldRow } from '../../../protocol/settle/safe-batch/fit-rows'
import { coveredBatchKeys, jobKeyOf, parseRowKey, rowKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { agreementOf } from '../outcome'
import type { ListJob } from './list-job'
import type { RowSelection } from './select-rows'

/** Marks the item of a paid id that a polled source now lists with other calls. It is one item, however often those change. */
const CHANGED = 'changed'

const DROPPED_REMEDY =
  'The list dropped this row while the Safe lacked the funds, and only a run that finds it in the list pays it. Dismiss this item if the row is no longer owed.'

/** Opens one item for each held row that has none, and closes the items of the rows that final blocks show as paid. */
export async function storeRowItems(
  { store, clock }: RuntimeDeps,
  job: ListJob,
  { due, paid, held, records }: RowSelection,
): Promise<void> {
  const { run, account, list, openKeys, isUnique } = job
  const jobKey = jobKeyOf(account)
  const counts = new Map<string, number>()
  function variantOf({ id, key, calls }: HeldRow): string | undefined {
    const [content, record] = [hashCalls(calls), records.get(key)]
    if (id !== undefined) {
      if (!isUnique) return record ? CHANGED : undefined
      // An id from the state can be given to new work with the same calls, which the earlier payment does not settle.
      if (record?.callsHash === content) return `${content}-reused`
      // Another message may use this id for other calls.
      return record || calls.length > 0 ? content : undefined
    }
    // A row without an id is known by its calls, because its position can change.
    counts.set(content, (counts.get(content) ?? 0) + 1)
    return `${content}-${counts.get(content)}${isUnique ? `-${run.id}` : ''}`
  }
  const items = held.map((row) => ({
    key: rowKeyOf(jobKey, row.key, variantOf(row)),
    cause: row.isUnread ? null : row.refusal.code,
    // The source may drop the row, so the item says what is owed.
    reason: row.calls.length > 0 ? `${row.refusal.message} Not carried out: ${list.describe(row)}.` : row.refusal.message,
    remedy: `${row.refusal.remedy} ${closingAdvice(job, row, records.has(row.key))}`,
  }))
  const [heldKeys, paidKeys] = [new Set(items.map(({ key }) => key)), new Set(paid.map(({ key }) => key))]
  const closed = openKeys.filter((key) => {
    const row = parseRowKey(key)
    const record = row && records.get(row.key)
    if (!row || !record?.isFinal || heldKeys.has(key)) return false
    if (row.variant === undefined || row.variant === record.callsHash) return true
    return isMarkedDone(record) || (row.variant === CHANGED && paidKeys.has(row.key))
  })
  // The reason of a row that is being paid is outdated, although its item closes only with a final block.
  const dueCalls = new Map(due.map(({ key, calls }) => [key, calls]))
  const paying = openKeys.filter((key) => {
    const row = parseRowKey(key)
    if (!row || heldKeys.has(key)) return false
    const calls = dueCalls.get(row.key)
    const content = calls ? hashCalls(calls) : records.get(row.key)?.callsHash
    return content !== undefined && (row.variant === undefined || row.variant === content)
  })
  // A run that has reports replaces earlier ones only when it ends.
  if (due.length === 0) closed.push(...coveredBatchKeys(jobKey, [...paid, ...held], openKeys))
  if (items.length + closed.length + paying.length > 0) await store.saveRowItems(run, items, closed, clock.nowMs(), paying)
  const dropped = droppedKeys(job, records)
  if (dropped.length > 0) await store.replaceShortfalls(run, dropped, DROPPED_REMEDY)
}

/** Returns the items of the unpaid rows that a polled list no longer has. No run pays them, so they must not ask for funds. */
function droppedKeys({ list, openKeys, isUnique }: ListJob, records: RowSelection['records']): string[] {
  if (isUnique) return []
  const listed = new Set(list.rows.map(({ key }) => key))
  return openKeys.filter((key) => {
    const row = parseRowKey(key)
    // The item of a message’s row has a variant, and waits for another message.
    return row && row.variant === undefined && !listed.has(row.key) && !records.has(row.key)
  })
}

function closingAdvice({ account, isUnique }: ListJob, { id, key, calls, refusal }: HeldRow, isUsed: boolean): string {
  if (id === undefined || refusal.code === 'item_id_respelled') return 'Dismiss this item once the list is corrected.'
  if (isUsed) return `Then dismiss this item. If the old id stays in the list, ${markDoneCall(account, [key])}.`
  const next = isUnique
    ? 'Then send the list again as a new message or run, which pays only unpaid ids.'
    : 'Each run that lists the id tries again.'
  const condition = isUnique && calls.length > 0 ? 'paid as listed here, so dismiss it if you change the row' : 'paid'
  return `${next} This item closes when it is ${condition}. ${leaveOutAdvice(account, key)}`
}

/** Returns the keys of the failed reports whose rows a run’s lists have taken over, in whichever of its reports or items. */
export async function replacedByLists(
  deps: Pick<RuntimeDeps, 'store'>,
  { run, bundle }: PreparedRun,
  { lists }: Pick<TailResult, 'lists'>,
  openKeys: readonly string[],
): Promise<string[]> {
  if (!lists || openKeys.length === 0) return []
  const { dueRows = {}, otherRows = {} } = await agreementOf(deps, run.id)
  return bundle.content.settlements.flatMap(({ node, account }) => {
    const [list, due = [], others] = [lists.get(node), ownEntryOf(dueRows, node), ownEntryOf(otherRows, node)]
    return list && account && others
      ? coveredBatchKeys(jobKeyOf(account), rowsAt(list, [...due, ...others.paid, ...others.held, ...(others.uncompared ?? [])]), openKeys)
      : []
  })
}
