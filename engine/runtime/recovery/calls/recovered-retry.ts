import { Fault } from '../../../../bricks/kit'
import type { RetryInput } from '../../../protocol/attest/retry'
import type { RetryAct } from '../../../protocol/deploy/act'
import { quorumOfTerms } from '../../../protocol/deploy/terms'
import type { RuntimeDeps } from '../../deps'
import { NO_DRAW } from '../../runs/state'
import { withValidSignatures } from './check-calls'

/**
 * Returns the input of the run that signs a recovered call again, or null if the act names no such call with an open item.
 * @throws {Fault} `retry_refused`, `retry_too_early`.
 */
export async function recoveredRetryInput(deps: Pick<RuntimeDeps, 'store' | 'recover'>, act: RetryAct): Promise<RetryInput | null> {
  const { store } = deps
  const [recovered, item] = await Promise.all([store.recoveredCall(act), store.itemState(act.run, act.slot)])
  if (recovered?.call.report.deployment !== act.deployment || item?.closedAs !== null) return null
  if (!item.canRetry) throw new Fault('retry_refused', 'This item cannot be signed again.', { remedy: item.remedy })
  const { chain, anchor, payload, report, signatures, signedAct } = withValidSignatures(deps, recovered.call)
  if (!('terms' in signedAct.act)) return null
  const { q } = quorumOfTerms(signedAct.act.terms)
  // A run that has its signatures here is retried like any other.
  if ((await store.attestations(act.run)).filter(({ slot }) => slot === act.slot).length >= q) return null
  if (signatures.length >= q) return { chain, anchor, payload, report, signatures, committee: { signedAct, ...NO_DRAW } }
  throw new Fault('retry_too_early', `The nodes have returned ${signatures.length} of the ${q} signatures that the old report needs.`, {
    remedy: 'They add the others once its expiry is final. Try again a minute after that, with a quorum of its operators online.',
    retry: true,
  })
}
