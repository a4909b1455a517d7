import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { RunRecord } from '../../../interfaces'
import { nextAttemptKey, TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import { LATE_PAYDAYS } from '../../../protocol/deploy/features'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import type { PaydayAct } from '../../../protocol/paydays/late-run'
import { triggerOf } from '../../../protocol/schedule/due'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { explainUnpayable, loadPayday, type Payment, paymentsOf } from '../../paydays/load-payday'
import { PAY_BY_HAND } from '../../paydays/payday-item'
import { readPayment } from '../../paydays/read-payment'
import { requireTrigger } from '../../runs/bundle-start'
import type { LoadedVersion } from '../../runs/load'
import type { ActDeps } from '../admit-act'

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
  const payday = row && (await loadPayday(deps, row))
  if (act.slot !== TRIGGER_SLOT || item?.closedAs !== null || payday?.run?.id !== act.run)
    throw refused('The run has no open payday of that time.', 'Reload the deployment’s open items.')
  if (!item.canRetry) throw refused('This payday cannot be paid by a late run.', item.remedy)

  const payments = await paymentsOf(deps, newest, paydayMs)
  if (payments.length !== payday.payments.length || !payday.payments.every((old) => payments.some((one) => isSamePayment(old, one))))
    throw refused('The deployment’s newest version pays other jobs, or under other ids, than were due then.')
  const obstacle = await explainUnpayable(deps, { ...payday, ...newest, payments })
  if (obstacle) throw refused(obstacle)
  const nodes = await Promise.all((operatorsOf(newest.terms) ?? []).map(({ address }) => store.operator(address)))
  if (nodes.length > 0 && nodes.filter((node) => node?.about?.features?.includes(LATE_PAYDAYS.name)).length < quorumOfTerms(newest.terms).q)
    throw refused('Too few of the operators’ nodes can pay a missed payday.', 'Ask the operators to upgrade Phat Bricks.')

  const readings = await Promise.all(payday.payments.map(async (one) => ({ ...one, ...(await readPayment(deps, payday, one)) })))
  if (readings.every(({ isPaid }) => isPaid)) throw refused('The payday has been paid.', 'Do not repeat it. The item closes by itself.')
  if (readings.some(({ isPaid, keys }) => isPaid && !keys)) throw refused('A late run would repeat a payment that has no id.')
  const [awaited] = readings.flatMap((reading) => reading.awaited ?? [])
  if (awaited)
    throw new Fault(
      'retry_too_early',
      `The payment has no id, and a report for it may be valid until ${new Date(awaited.validUntilMs).toISOString()}.`,
      { remedy: 'Try again once a block after that time is final.', retry: true },
    )
  const trigger = requireTrigger(triggerOf(newest.bundle.content, catalogue, deployment))
  return { triggerKey: nextAttemptKey(payday.triggerKey), input: trigger.input(paydayMs) }
}
