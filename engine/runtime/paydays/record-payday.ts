import { keccak256, stringToBytes, zeroHash } from 'viem'
import type { PaydayCheck } from '../../adapters/prisma/store'
import { requestOf } from '../../protocol/payments/requests'
import type { RuntimeDeps } from '../deps'
import { paymentJobOf } from '../runs/safe/list-job'
import { recordFailure } from '../runs/safe/record-failure'
import type { LoadedPayday, Payment } from './load-payday'

/** Records the unpaid payments of a payday that has an open item. Their amounts are unknown until a run reads its sources. */
export async function recordMissedPayday(
  deps: RuntimeDeps,
  { paydayMs }: LoadedPayday,
  { run: runId, missed }: PaydayCheck,
  unpaid: readonly Payment[],
): Promise<void> {
  if (!missed) return
  const { item } = missed
  const run = await deps.store.run(runId)
  // Times with the same id share the item of the first one.
  if (!run || (await deps.store.itemState(runId, item.slot))?.closedAs !== null) return
  const time = new Date(paydayMs).toISOString()
  const timeKey = keccak256(stringToBytes(time))
  for (const { account, keys = [zeroHash] } of unpaid) {
    const requests = keys.map((key) => requestOf({ key, id: key === timeKey ? time : undefined, calls: [] }, []))
    await recordFailure(deps, paymentJobOf(run, account), { run, item, isPolled: true, requests })
  }
}
