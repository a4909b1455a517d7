import type { RunRecord } from '../../world'
import { advance } from '../runs/advance'
import { whyOverspent } from '../runs/budget'
import { endRun } from '../runs/finish'
import { isPrepared, type LoadedRun, loadVersion, type PreparedRun } from '../runs/load'
import type { RuntimeWorld } from '../world'
import { attest } from './attest'
import { attested, performEffects } from './effect'
import { memberTask, type SharedTask } from './member-task'
import { observe } from './observe'
import { prepare } from './prepare'
import { settle } from './settle'

/**
 * Takes a run as far as it goes: from its trigger to its signed settlement, or on from where another process left it. A phase is written once,
 * when it is over. What happens to the settlement then, the chain’s watcher sees.
 */
export async function drive(world: RuntimeWorld, run: RunRecord): Promise<void> {
  const concluded = await conclude(world, { run, ...(await loadVersion(world, run.deploymentId, run.version)) })
  if (!concluded) return
  const times = await Promise.all([concluded.run.status === 'settling' ? settle(world, concluded) : null, performEffects(world, concluded)])
  const next = times.filter((time) => time !== null)
  await advance(world, { run: run.id, from: attested, wakeMs: next.length > 0 ? Math.min(...next) : null, seenWakeMs: run.wakeMs })
}

/** Takes a run to what its members signed. Null when nothing is left to be done for it here. */
async function conclude(world: RuntimeWorld, loaded: LoadedRun): Promise<PreparedRun | null> {
  const { status } = loaded.run
  const overspent = status === 'due' ? await whyOverspent(world, loaded) : undefined
  if (overspent) {
    await endRun(world, loaded.run, 'skipped', overspent)
    return null
  }
  const drawn = status === 'due' ? await prepare(world, loaded) : loaded
  if (!drawn || !isPrepared(drawn)) return null
  if (status !== 'due' && status !== 'observing' && status !== 'attesting') return drawn
  const task = await memberTask(world, drawn)
  const overtaken = status === 'due' ? whyOvertaken(task) : undefined
  if (overtaken) {
    await endRun(world, drawn.run, 'skipped', {
      reason: overtaken,
      code: 'run_overtaken',
      remedy: 'Nothing: the deployment is as its owner wants it.',
    })
    return null
  }
  if (status === 'due') world.watcher?.took('wait', world.clock.nowMs() - loaded.run.createdMs)
  const agreed = status === 'attesting' ? drawn : await timed(world, 'observe', () => observe(world, drawn, task))
  return agreed && timed(world, 'attest', () => attest(world, agreed, task, status !== 'attesting'))
}

async function timed<Result>({ watcher }: RuntimeWorld, phase: 'observe' | 'attest', work: () => Promise<Result>): Promise<Result> {
  const beganMs = performance.now()
  const result = await work()
  watcher?.took(phase, performance.now() - beganMs)
  return result
}

/** What the owner has signed since the run was due that members would not run it for; undefined when nothing. */
function whyOvertaken({ newestAct: { act }, signedAct }: SharedTask): string | undefined {
  if (act.action === 'pause' || act.action === 'close') return `The owner ${act.action}d the deployment before this run began.`
  return 'terms' in act && act.nonce !== signedAct.act.nonce ? 'The deployment got a newer version before this run began.' : undefined
}
