import type { Hex } from 'viem'
import { REACTIONS } from '../../../protocol/settle/rejections/classes'
import { count, type Tally, type WebhookSubject } from '../model/ledger.fixture'
import { deliveriesOf, findUnfinished, findViolations } from './invariants.fixture'
import { BLOCK_MS, type World } from './open-world.fixture'
import { type Blockade, KINDS, MAX_LAG_BLOCKS, type SendFault, type Sequence, type Step } from './sequences.fixture'
import { createStage, type Stage } from './stage.fixture'

const MINUTE_MS = 60_000
/**
 * How long the manual lets a deployment block others at first, however many transactions it has. The engine checks every 3 blocks.
 * `deferred` is for errors that say that the node is busy, or that it expects another nonce.
 */
const BLOCKS_OTHERS_MS = { rejected: MINUTE_MS, deferred: MINUTE_MS, dropped: 4 * BLOCK_MS, withheld: 16 * BLOCK_MS }
/** From then on, another deployment’s write is mined within this time, however long the fault lasts. */
const BLOCKS_AGAIN_MS = 4 * BLOCK_MS
/** The time for the empty transfer and the waiting transaction to fit the nodes’ rules, and to be mined. */
const GRACE_MS = 8 * BLOCK_MS
/** The time in which the engine must finish all work once the faults have stopped. */
const RECOVERY_MS = 6 * MINUTE_MS

/** Thrown when a sequence cannot go on. */
class Violation extends Error {}

function demand(what: string, faults: readonly string[]) {
  if (faults.length > 0) throw new Violation([what, ...faults].join('\n'))
}

function subjectOf({ world }: Stage, kind: number | undefined): WebhookSubject {
  const subject = world.subjects.get(kind ?? -1)
  if (!subject) throw new Error(`There is no deployment of kind ${kind}.`)
  return subject
}

async function replaceSubject({ world, tally }: Stage, kind = 0) {
  world.subjects.set(kind, await world.deploy(kind))
  count(tally, 'new deployments')
}

async function playStep(stage: Stage, kinds: readonly number[], step: Step) {
  const { network } = stage
  if (step.deploys !== undefined) await replaceSubject(stage, kinds[step.deploys])
  const victim = step.victim && { id: subjectOf(stage, kinds[step.victim.deployment]).deployment, fault: step.victim.fault }
  network.set({ ...step, victim })
  stage.setKill(step.kill)
  // A new deployment always gets a message, and so does the first one if the sequence would otherwise begin with none.
  const receivers = [step.deploys ?? [], step.messages].flat()
  for (const at of receivers.length + stage.messages.length > 0 ? receivers : [0]) await stage.send(subjectOf(stage, kinds[at]))
  await stage.work()
  if (step.clearsPools) network.clearPools()
  for (let block = 0; block < step.blocks; block++) await stage.nextBlock()
  if (step.reorg) await network.reorg(step.reorg)
}

function kindOfBlockade(fault: SendFault): keyof typeof BLOCKS_OTHERS_MS {
  if (fault.kind === 'accepts and withholds') return 'withheld'
  // A node that claims to know a transaction which it does not have has accepted and dropped it.
  if (!('error' in fault) || fault.error.class === 'known') return 'dropped'
  return REACTIONS[fault.error.class].about === 'transaction' ? 'rejected' : 'deferred'
}

async function playBlockade(stage: Stage, kinds: readonly number[], { fault, isVictimNew, messages, writes, reorg }: Blockade) {
  if (isVictimNew) await replaceSubject(stage, kinds[0])
  const [victim, bystander] = [subjectOf(stage, kinds[0]), subjectOf(stage, kinds[1])]
  stage.network.set({ victim: { id: victim.deployment, fault } })
  for (let sent = 0; sent < messages; sent++) await stage.send(victim)
  const kind = kindOfBlockade(fault)
  const validityMs = bystander.committee.validityMs ?? 0
  for (let write = 0; write < writes; write++) {
    const limitMs = write === 0 ? BLOCKS_OTHERS_MS[kind] + GRACE_MS : BLOCKS_AGAIN_MS
    if (write > 0) await stage.send(victim)
    // A victim that gets no transaction to a node blocks nothing.
    if ((await stage.waitFor(GRACE_MS, async () => (stage.network.isVictimPending() ? [] : ['no transaction']))).length > 0) return
    const runs: Hex[] = []
    let nextMs = 0
    const late = await stage.waitFor(limitMs, async () => {
      if (runs.some((run) => deliveriesOf(stage, run).length > 0)) return []
      // The bystander always has a report that has not expired.
      if (Date.now() >= nextMs) {
        nextMs = Date.now() + validityMs - 3 * BLOCK_MS
        runs.push(await stage.send(bystander))
        await stage.work()
      }
      return [`It has not written for ${limitMs / 1_000} s.`]
    })
    demand(`A deployment waits behind another’s ${kind} transaction.`, late)
    count(stage.tally, `writes behind ${kind === 'dropped' || kind === 'withheld' ? 'unmined' : kind} transactions`)
  }
  if (reorg) await stage.network.reorg(reorg)
}

/** Requires that the engine finishes all work by itself, and that each of the subjects then writes. */
async function requireRecovery(stage: Stage, subjects: readonly WebhookSubject[]) {
  demand('The engine has not recovered.', await stage.waitFor(RECOVERY_MS, () => findUnfinished(stage)))
  const runs: Hex[] = []
  for (const subject of subjects) runs.push(await stage.send(subject))
  demand('The next messages are stuck.', await stage.waitFor(RECOVERY_MS, () => findUnfinished(stage)))
  const unwritten = runs.filter((run) => deliveriesOf(stage, run).length === 0)
  demand(
    'A deployment does not write again.',
    unwritten.map((run) => `Run ${run.slice(0, 8)} was not delivered.`),
  )
}

/** Gives a new world a deployment of each kind, which has written once through nodes without faults. */
export async function warmUp(world: World): Promise<void> {
  const stage = createStage(world, { rules: [{ feeCap: 100 }, { feeCap: 100 }], minerPrefers: 'newest' }, {})
  try {
    // A lagging node needs blocks to be behind.
    for (let block = 0; block < MAX_LAG_BLOCKS; block++) await stage.nextBlock()
    for (let kind = 0; kind < KINDS; kind++) await replaceSubject(stage, kind)
    await requireRecovery(stage, [...world.subjects.values()])
  } catch (cause) {
    throw new Error(['The warm-up failed.', ...stage.lines].join('\n'), { cause })
  } finally {
    await stage.stop()
  }
}

/** Plays a sequence. Returns the invariants that it broke, followed by what happened, or an empty text if it broke none. */
export async function playSequence(world: World, sequence: Sequence, tally: Tally): Promise<string> {
  const stage = createStage(world, sequence, tally)
  const startMs = Date.now()
  try {
    await stage.nextBlock()
    if ('blockade' in sequence) await playBlockade(stage, sequence.kinds, sequence.blockade)
    else
      for (const [at, step] of sequence.steps.entries()) {
        stage.log(`step ${at + 1}`)
        await playStep(stage, sequence.kinds, step)
      }
    stage.log('the faults stop')
    stage.network.set({})
    stage.setKill(undefined)
    // The return to the usual base fee is the last fault.
    await stage.nextBlock()
    await requireRecovery(stage, [...new Set(stage.messages.map(({ subject }) => subject))])
    demand('The outcome is wrong.', await findViolations(stage, sequence, (Date.now() - startMs) / MINUTE_MS))
    return ''
  } catch (error) {
    if (!(error instanceof Violation)) throw error
    const runs = await Promise.all(stage.messages.map(({ run }) => world.model.engine.store.run(run)))
    return [error.message, '', ...stage.lines, ...runs.map((run) => `Run ${run?.id.slice(0, 8)} is ${run?.status}: ${run?.reason}`)].join(
      '\n',
    )
  } finally {
    await stage.stop()
  }
}
