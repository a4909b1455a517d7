// Which orders an open item accounts for. It must lead the owner to them, so a fence or a general warning accounts for none.

import { paydayOfItem } from '../../../protocol/paydays/late-run'
import { FIRST_OWN_SLOT } from '../../../protocol/payments/payment'
import { isSlotTaken } from '../../../protocol/record/failed-deliveries'
import type { ListedItem } from '../model/database.fixture'
import type { Copy } from './copy.fixture'
import { type Job, mentions, type Order, rowIdOf } from './ledger.fixture'
import type { World } from './world.fixture'

const BLOCK_RANGE = /blocks (?:(\d+)|up) to (\d+)/
const ISO_TIME = /\d{4}-[\d-]+T[\d:.]+Z/
const FAILED_TIMES = /were accepted at (.+) had already failed/

export interface Item extends ListedItem {
  /** `lost` stands for all requests or events of a period, and `repeat` for a call that equals one which the chain shows. */
  kind: 'fence' | 'lost' | 'repeat' | 'own'
  orders: Order[]
  /** The orders that it names as unpaid. */
  named: Order[]
  /** The orders whose messages it names as failed before a loss. The owner must have them sent as new messages. */
  failed?: Order[]
  /** Whether the chain has another call under its run’s id, so that a retry must declare it unpaid. */
  needsDeclaration?: boolean
}

/** Returns a job’s open items, as its owner reads them. */
export async function listItems(world: World, { engine, memory }: Copy, job: Job): Promise<Item[]> {
  const foreign = [...job.reports.keys()].filter((calldata) => !memory.has(calldata)).join()
  const namedBy = ({ reason }: ListedItem) =>
    job.workflow.work === 'instalment' ? [] : job.orders.filter((order) => reason.toLowerCase().includes(rowIdOf(order)))
  async function read(listed: ListedItem): Promise<Item> {
    const item = { ...listed, named: namedBy(listed) }
    if (item.key === 'fence') return { ...item, kind: 'fence', orders: [] }
    const paydayMs = paydayOfItem(item.key)
    if (paydayMs) {
      const orders = job.orders.filter(({ owedMs }) => owedMs === paydayMs)
      return { ...item, kind: 'own', orders, named: orders }
    }
    // The item of one row accounts for no other row of its run.
    if (item.slot >= FIRST_OWN_SLOT && job.workflow.work === 'list') return { ...item, kind: 'own', orders: item.named }
    const { run, events } = await engine.api().getRun(item.run)
    const hasCode = (code: string) => JSON.stringify(events).includes(`"code":"${code}"`)
    if (hasCode('messages_lost') || hasCode('runs_lost')) {
      const sinceMs = Date.parse(ISO_TIME.exec(item.reason)?.[0] ?? '')
      const isLost = (order: Order) =>
        order.accepted.some((one) => one.atMs >= sinceMs && !memory.has(one)) ||
        (item.reason.includes('Calls that failed') && mentions(foreign, order))
      const [, failedTimes = ''] = FAILED_TIMES.exec(item.reason) ?? []
      const hasFailed = ({ accepted }: Order) => accepted.some(({ atMs }) => failedTimes.includes(new Date(atMs).toISOString()))
      return { ...item, kind: 'lost', orders: job.orders.filter(isLost), failed: job.orders.filter(hasFailed) }
    }
    if (hasCode('blocks_left_out')) {
      const [, first = 0, last = 0] = BLOCK_RANGE.exec(item.reason) ?? []
      const emitted = await world.eventsIn(job, BigInt(first), BigInt(last))
      return { ...item, kind: 'lost', orders: job.orders.filter((order) => mentions(emitted, order)) }
    }
    const reports = [...job.reports.values()].filter((report) => report.run === item.run)
    const ownReports = reports.filter(({ redeliver }) => memory.has(redeliver))
    const shown = JSON.stringify([run.input, item.reason, ownReports.length > 0 ? ownReports : reports])
    const isAbout = (order: Order) =>
      mentions(shown, order) ||
      item.named.includes(order) ||
      order.accepted.some((one) => one.run === item.run && memory.has(one)) ||
      job.retries.get(item.run)?.includes(order) ||
      (job.workflow.work === 'payday' && run.dueMs === order.owedMs)
    const needsDeclaration = events.some(({ type, data }) => type === 'settlement.failed' && isSlotTaken(data))
    // The owner has no archive node, without which a pruned event fails again.
    const canRetry = item.canRetry && !item.reason.includes('archive node')
    return { ...item, canRetry, needsDeclaration, kind: hasCode('call_repeats') ? 'repeat' : 'own', orders: job.orders.filter(isAbout) }
  }
  const items = await Promise.all((await engine.database.openItems(job.deployment)).map(read))
  for (const { kind, orders } of items) if (kind !== 'lost') for (const order of orders) order.wasListed = true
  if (items.some(({ kind }) => kind === 'lost' || kind === 'fence')) {
    for (const order of job.orders) order.mayLackMessage ||= mentions(foreign, order)
  }
  return items
}
