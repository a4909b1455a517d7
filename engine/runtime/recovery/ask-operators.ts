import { Fault } from '../../../bricks/kit'
import type { Clock } from '../../interfaces'
import { quorumOf, type WorkerCard } from '../../protocol/committee/committee'
import { MOVED_REMEDY } from '../member/refuse'

/** How long the remaining operators are awaited after a quorum. They may know more, but a silent one must not delay every request. */
const GRACE_MS = 2_000

/** The operators’ responses to one request. An operator that was still working at the end is in neither list. */
export interface OperatorResponses<Result> {
  results: Result[]
  failures: { operator: string; fault: Fault }[]
}

/** Sends a request to all operators of a committee. It resolves when all have responded, or shortly after a quorum has succeeded. */
export async function askOperators<Result>(
  clock: Clock,
  members: readonly WorkerCard[],
  ask: (worker: WorkerCard) => Promise<Result>,
): Promise<OperatorResponses<Result>> {
  const { results, failures }: OperatorResponses<Result> = { results: [], failures: [] }
  let onQuorum = () => {}
  const quorum = new Promise<void>((resolve) => {
    onQuorum = resolve
  })
  const finished = new AbortController()
  const requests = members.map(async (worker) => {
    try {
      if (results.push(await ask(worker)) === quorumOf(members.length).q) onQuorum()
    } catch (error) {
      failures.push({ operator: worker.operator ?? worker.address, fault: Fault.from(error) })
    }
  })
  await Promise.race([Promise.all(requests), quorum.then(() => clock.sleep(GRACE_MS, { signal: finished.signal }))])
  finished.abort()
  return { results: [...results], failures: [...failures] }
}

/** Describes a missing quorum. `successPhrase` completes the sentence “2 of 4 operators …”. */
export function describeShortfall({ results, failures }: OperatorResponses<unknown>, n: number, successPhrase: string): string {
  const reasons = failures.map(({ operator, fault }) => `${operator}: ${fault.message}`).sort()
  return [`${results.length} of ${n} operators ${successPhrase}; ${quorumOf(n).q} are needed.`, ...reasons].join(' ')
}

/** Whether so many nodes have refused for good that no quorum is left. A node that is down may come back. */
export const isRefused = ({ failures }: OperatorResponses<unknown>, n: number): boolean =>
  failures.filter(({ fault }) => !fault.retry && fault.code !== 'worker_silent').length > n - quorumOf(n).q

/** Builds the fault for a run that cannot learn its state. It is retryable unless the nodes have refused. */
export const stateUnavailableFault = (responses: OperatorResponses<unknown>, n: number, successPhrase: string): Fault =>
  new Fault('state_unavailable', describeShortfall(responses, n, successPhrase), {
    remedy: responses.failures.some(({ fault }) => fault.code === 'deployment_moved')
      ? MOVED_REMEDY
      : 'Ask those operators to check “phat node status”.',
    retry: !isRefused(responses, n),
  })
