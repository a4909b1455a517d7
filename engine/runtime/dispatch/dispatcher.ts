import type { OpenTaskQueue, RunRecord, TaskQueue } from '../../interfaces'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { type RunQueue, startRunQueue } from '../coordinator/run-queue'
import type { RuntimeDeps } from '../deps'
import { loadVersion } from '../runs/load'
import { type Leader, startLeader } from './leader'
import { type DispatcherProblem, describeTemporalProblem, findMismatch } from './problems'
import { createTaskClaims } from './task-claims'

/** The run queue, together with what supplies it with runs. */
export interface Dispatcher extends RunQueue {
  /** Returns why this engine gets no runs, or else how the engines disagree, if they do. */
  problem(): Promise<DispatcherProblem | undefined>
}

/** Starts executing due runs: those that a task queue delivers if one is given, and otherwise those that this engine claims itself. */
export async function startDispatcher(deps: RuntimeDeps, openTaskQueue?: OpenTaskQueue): Promise<Dispatcher> {
  const mismatch = async () => findMismatch(await deps.store.dispatchers())
  if (!openTaskQueue) return { ...startRunQueue(deps, await deps.store.join()), problem: mismatch }

  const { clock, store, log } = deps
  let queue: TaskQueue | undefined
  let leader: Leader | undefined
  let runQueue: RunQueue | undefined
  const session = store.openDispatchSession((run) => leader?.onFinished(run))
  const tasks = createTaskClaims({ clock, session, allow: (count) => queue?.allow(count), wake: () => runQueue?.kick() })
  try {
    queue = await openTaskQueue(tasks.receive)
    await session.announce(queue.status())
  } catch (error) {
    await Promise.allSettled([queue?.close(), session.close()])
    throw error
  }

  async function shareOf({ deploymentId, version }: RunRecord) {
    const { terms } = await loadVersion(deps, deploymentId, version)
    return { stakePha: terms.stakePha, members: quorumOfTerms(terms).n }
  }
  leader = startLeader({ clock, session, queue, shareOf, log })
  runQueue = startRunQueue(deps, tasks)

  return {
    kick: leader.kick,
    hasRuns: runQueue.hasRuns,
    async problem() {
      const { problem } = queue.status()
      return problem ? describeTemporalProblem(problem) : mismatch()
    },
    async stop() {
      leader.resign()
      queue.drain()
      tasks.drain()
      await runQueue.stop()
      await leader.stop()
      await Promise.all([session.close(), queue.close()])
    },
  }
}
