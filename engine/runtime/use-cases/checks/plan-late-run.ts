import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { RunRecord } from '../../../interfaces'
import { nextAttemptKey, TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import type { PaydayAct } from '../../../protocol/paydays/late-run'
import { triggerOf } from '../../../protocol/schedule/due'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { explainUnpayable, type LoadedPayday, loadPayday, type Payment, paymentsOf } from '../../paydays/load-payday'
import { PAY_BY_HAND } from '../../paydays/payday-item'
import { readPayment } from '../../paydays/read-payment'
import { requireTrigger } from '../../runs/bundle-start'
import type { LoadedVersion } from '../../runs/load'
import type { ActDeps } from '../admit-act'

type ItemState = Awaited<ReturnType<ActDeps['store']['itemState']>>
type ReadPayment = Payment & Awaited<ReturnType<typeof readPayment>>

const refused = (message: string, remedy = PAY_BY_HAND): Fault => new Fault('retry_refused', message, { remedy })

/** An upgrade may give a payment an id, but one that changes the id would get past the module’s record. */
const isSamePayment = (old: Payment, { account, keys }: Payment): boolean =>
  jobKeyOf(old.account) === jobKeyOf(account) && (!old.keys || canonicalJson(old.keys) === canonicalJson(keys ?? null))

/**
 * Checks that the `newest` version could pay a missed payday now, and returns the key and the input of that run.
 * @throws {Fault} `retry_refused`, `retry_too_early`, and those of a chain that cannot be read.
 */
export async function planLateRun(deps: ActDeps, newest: LoadedVersion, act: PaydayAct): Promise<Pick<RunRecord, 'triggerKey' | 'input'>> {
  const { store, catalogue } = deps
  const { deployment, paydayMs } = act
  const [item, row] = await Promise.all([store.itemState(act.run, act.slot), store.payday(deployment, paydayMs)])
  const payday = requireOpenPayday(act, item, row && (await loadPayday(deps, row)))
  await checkPayable(deps, payday, { ...newest, payments: await paymentsOf(deps, newest, paydayMs) })
  checkUnpaid(await Promise.all(payday.payments.map(async (one) => ({ ...one, ...(await readPayment(deps, payday, one)) }))))
  const trigger = requireTrigger(triggerOf(newest.bundle.content, catalogue, deployment))
  return { triggerKey: nextAttemptKey(payday.triggerKey), input: trigger.input(paydayMs) }
}

/** Returns the payday if the act names its newest attempt, whose item is open and allows a retry. @throws {Fault} `retry_refused`. */
export function requireOpenPayday(act: PaydayAct, item: ItemState, payday: LoadedPayday | null): LoadedPayday {
  if (act.slot !== TRIGGER_SLOT || item?.closedAs !== null || payday?.run?.id !== act.run)
    throw refused('The run has no open payday of that time.', 'Reload the deployment’s open items.')
  if (!item.canRetry) throw refused('This payday cannot be paid by a late run.', item.remedy)
  return payday
}

/** Checks that the `newest` version makes a payday’s payments, and that it and its nodes may do so late. @throws {Fault} `retry_refused`. */
export async function checkPayable(deps: ActDeps, payday: LoadedPayday, newest: LoadedVersion & { payments: Payment[] }): Promise<void> {
  const { payments } = newest
  const isStillMade = (old: Payment) => payments.some((one) => isSamePayment(old, one))
  if (payments.length !== payday.payments.length || !payday.payments.every(isStillMade))
    throw refused('The deployment’s newest version pays other jobs, or under other ids, than were due then.')
  const obstacle = await explainUnpayable(deps, { ...payday, ...newest })
  if (obstacle) throw refused(obstacle)
}

/** Checks that the chain shows something to pay, and nothing that a late run would repeat. @throws {Fault} `retry_refused`, `retry_too_early`. */
export function checkUnpaid(readings: readonly ReadPayment[]): void {
  if (readings.every(({ isPaid }) => isPaid)) throw refused('The payday has been paid.', 'Do not repeat it. The item closes by itself.')
  if (readings.some(({ isPaid, keys }) => isPaid && !keys)) throw refused('A late run would repeat a payment that has no id.')
  const [awaited] = readings.flatMap((reading) => reading.awaited ?? [])
  if (awaited)
    throw new Fault(
      'retry_too_early',
      `The payment has no id, and a report for it may be valid until ${new Date(awaited.validUntilMs).toISOString()}.`,
      { remedy: 'Try again once a block after that time is final.', retry: true },
    )
}
