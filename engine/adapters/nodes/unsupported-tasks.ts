import type { Hex } from 'viem'
import type { Clock, NodeAbout, Nodes } from '../../interfaces'
import { CANNOT_RECOVER, canRecover } from '../../protocol/deploy/node-features'
import type { Store } from '../prisma/store'

const RECOVERY_METHODS: readonly string[] = ['recall', 'attestOutcome'] satisfies (keyof Nodes)[]

/**
 * Fails the tasks that a node’s version cannot parse, and returns the others. This happens at the poll, because the stored description of a
 * node may be from before its upgrade, as after a restore.
 */
export async function withoutUnsupported<Task extends { id: string; method: string }>(
  { store, clock }: { store: Pick<Store, 'answerNodeTask'>; clock: Clock },
  { address, about }: { address: Hex; about: NodeAbout },
  tasks: Task[],
): Promise<Task[]> {
  const unsupported = canRecover(about) ? [] : tasks.filter(({ method }) => RECOVERY_METHODS.includes(method))
  for (const { id } of unsupported) {
    const text = JSON.stringify({ id, fault: { code: 'node_task_invalid', ...CANNOT_RECOVER, retry: false } })
    await store.answerNodeTask({ operator: address, id, text, isFault: true, atMs: clock.nowMs() })
  }
  return tasks.filter((task) => !unsupported.includes(task))
}
