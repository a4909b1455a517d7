import type { PaydayCheck, Paydays } from '../../adapters/prisma/store'
import { formatTime } from '../../protocol/deploy/format-time'
import { withBrickTitles } from '../../protocol/evaluate/brick-titles'
import { PAYDAY_ITEM_PREFIX } from '../../protocol/paydays/late-run'
import { triggerItem } from '../../protocol/record/lost-work'
import { triggerOf } from '../../protocol/schedule/due'
import type { RuntimeDeps } from '../deps'
import { requireTrigger } from '../runs/bundle-start'
import { loadBrickNames } from '../runs/load-brick-names'
import { skippedRun } from '../runs/new-run'
import { explainUnpayable, type LoadedPayday, type Payment } from './load-payday'

const CAUSES: Record<Paydays['cause'], string> = {
  delay: 'The next scheduled time came before this run could start.',
  downtime: 'No engine was running then, or a restore has lost the run.',
  pause: 'The deployment was paused.',
  admin: 'An admin had paused the deployment.',
  transfer: 'The deployment was recovered after that time.',
}
const PAY_REMEDY =
  'Fix the cause, and choose Pay now: the workflow then runs for that time, and reads its sources again. If nothing is owed, or you have paid it another way, dismiss the item.'
export const PAY_BY_HAND =
  'If the Safe’s history lacks the payment once all signed reports have expired, pay it another way. Then dismiss the item.'

/** Builds the open item of a payday whose `unpaid` payments the chain does not show, and the run that holds it if it had none. */
export async function describeMissedPayday(
  deps: RuntimeDeps,
  payday: LoadedPayday,
  { cause, unpaid, problem }: Pick<Paydays, 'cause'> & { unpaid: readonly Payment[]; problem: string | undefined },
): Promise<NonNullable<PaydayCheck['missed']>> {
  const { paydayMs, triggerKey, run, deployment, version, bundle } = payday
  const obstacle = await explainUnpayable(deps, payday)
  const jobs = unpaid.map(({ account }) => `“${account.jobName}”`).join(' and ')
  const result = problem ? `may not have been made, and the chain could not be read: ${problem}` : 'has not been made.'
  const names = await loadBrickNames(deps, deployment.id, version.n)
  const why = withBrickTitles(run?.reason ?? CAUSES[cause], bundle.content.plan.steps, deps.catalogue, names)
  const reason = `The payment of ${jobs} that was due at ${formatTime(paydayMs)} ${result} ${why}`
  const remedy = obstacle ? `${obstacle} ${PAY_BY_HAND}` : PAY_REMEDY
  const input = requireTrigger(triggerOf(bundle.content, deps.catalogue, deployment.id)).input(paydayMs)
  const start = { deployment: deployment.id, version: version.n, triggerKey, input, dueMs: paydayMs, atMs: deps.clock.nowMs() }
  return {
    item: { ...triggerItem({ code: 'payday_missed', reason, remedy }), key: `${PAYDAY_ITEM_PREFIX}${paydayMs}`, canRetry: !obstacle },
    holder: skippedRun(start, { code: 'payday_missed', reason: CAUSES[cause], remedy: 'See the deployment’s open items.' }),
  }
}
