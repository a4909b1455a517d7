import { Fault } from '../../../../bricks/kit'
import type { RunRecord } from '../../../interfaces'
import type { RetryAct } from '../../../protocol/deploy/act'
import { actKey, triggerOf } from '../../../protocol/schedule/due'
import { requireTrigger } from '../../runs/bundle-start'
import type { LoadedVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'

const refused = (message: string, remedy: string): Fault => new Fault('retry_refused', message, { remedy })

/**
 * Checks that the `newest` version could read a failed report’s source again at `atMs`, and returns the key and the input of that run.
 * @throws {Fault} `retry_refused`.
 */
export async function planRereading(
  { store, catalogue }: CaseDeps,
  { bundle }: LoadedVersion,
  act: RetryAct,
  atMs: number,
): Promise<Pick<RunRecord, 'triggerKey' | 'input'>> {
  const item = await store.itemState(act.run, act.slot)
  // One reading supersedes the items of all of a list’s reports, and a program that retries each of them must not fail at the second.
  if (!item || (item.closedAs !== null && item.closedAs !== 'superseded'))
    throw refused('The run has no open item in that slot.', 'Reload the deployment’s open items.')
  if (!item.canRetry) throw refused('This item cannot be retried.', item.remedy)
  return { triggerKey: actKey(act.nonce), input: requireTrigger(triggerOf(bundle.content, catalogue, act.deployment)).input(atMs) }
}
