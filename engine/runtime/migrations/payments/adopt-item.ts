import type { UnmigratedItem } from '../../../adapters/prisma/store'
import { leaveOutAdvice } from '../../../protocol/settle/safe-batch/explain'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { applyAdoption } from './apply-adoption'
import { findPayments, type ItemPayments, type MigrationDeps } from './find-payments'
import { readUsedKeys } from './read-used-keys'

/** Release 0.5.0 kept what a Safe lacked only in these sentences of an item’s remedy. */
const SHORTFALL =
  /^The Safe needs (.{1,200}?) more\. Send that to (0x[0-9a-f]{40})\.(?: It must hold [\d.]+ of (?:the chain’s coin|the token 0x[0-9a-f]{40})\.)?/i
const LAST_SHORTFALL = 'The Safe needed $1 more at the last attempt. Send anything that is still missing to $2.'
const STAYS_OPEN = 'This item stays open even if a later run makes its payments. Check the list of payments before you pay or dismiss it.'
const CLOSES_BY_ITSELF = / This item closes when a later run .*$/

/** Gives an item its payments. If they are unknown, its remedy says that it is left to the owner. */
export async function adoptItem(deps: MigrationDeps, stored: UnmigratedItem): Promise<void> {
  const { store, clock } = deps
  const { slot, openedMs, hasLaterRun } = stored
  const run = await store.run(stored.run)
  // The ids of such a report are used, so the chain’s record would close its item although the owner must judge the difference.
  const needsOwner = stored.cause === 'safe_items_differ'
  const payments = run && !needsOwner && (await findPayments(deps, run, stored))
  if (!payments) {
    await store.updateMigratedItem({ ...stored, remedy: remedyWithoutPayments(stored) })
    return
  }
  const { job, isPolled, requests, hasIds } = payments
  const item = { ...stored, key: hasIds ? PAYMENTS_ITEM_KEY : stored.key, remedy: adviceOf(stored, payments) }
  const keys = requests.map(({ key }) => key)
  const records = await readUsedKeys(deps, job, isPolled ? requests : [])
  await store.changePayments(job, keys, clock.nowMs(), (rows, activeRuns) =>
    applyAdoption(rows, activeRuns, { run, item, isPolled, requests, hasLaterRun, records, atMs: openedMs }),
  )
  // The key changes only now, because an item with the new key is superseded while no payment points to it.
  const isOpen = await store.updateMigratedItem(item)
  // This change supersedes the item if it has no unpaid payment, and removes the new rows if the item was closed before they were stored.
  await store.changePayments(job, [], clock.nowMs(), (rows) =>
    rows.filter((row) => isOpen || row.itemRunId !== run.id || row.itemSlot !== slot),
  )
}

/** Removes what is added when the item of a short Safe is read: the amount, and how to leave a single payment out. */
function adviceOf({ remedy }: UnmigratedItem, { job, requests: [first, ...others] }: ItemPayments): string {
  if (!SHORTFALL.test(remedy)) return remedy
  const advice = remedy.replace(SHORTFALL, '')
  return (first && others.length === 0 ? advice.replace(leaveOutAdvice(job, first.key), '') : advice).trim()
}

function remedyWithoutPayments({ key, remedy }: UnmigratedItem): string {
  const dated = remedy.replace(SHORTFALL, LAST_SHORTFALL)
  const listsIds = /\/(items|fault)\//.test(key ?? '')
  return listsIds && !dated.endsWith(STAYS_OPEN) ? `${dated.replace(CLOSES_BY_ITSELF, '')} ${STAYS_OPEN}`.trim() : dated
}
