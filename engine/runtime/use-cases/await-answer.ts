import type { Hex } from 'viem'
import type { CallerAnswer } from '../../../bricks/kit'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import { type WriteProgress, writeProgressOf } from '../../protocol/record/write-progress'
import { findBrick } from '../../workflow/compile/resolve'
import { isPrepared, type LoadedRun, withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { loadResultBefore, stepsAfter } from '../runs/results/write-results'
import type { CaseDeps } from './deps'
import { type RunEventListener, streamEvents } from './stream-events'

const answerStepsOf = ({ catalogue }: CaseDeps, { bundle }: LoadedRun) =>
  bundle.content.plan.steps.flatMap((step) => {
    const answer = findBrick(catalogue, step.brick, step.version)?.effect?.answer
    return answer ? { step, answer } : []
  })

async function loadRunWithVersion(deps: CaseDeps, id: Hex): Promise<LoadedRun | null> {
  const run = await deps.store.run(id)
  return run && withVersion(deps, run)
}

/**
 * Waits until a run has attempted an effect or has ended, and no response still waits for a write, or until `withinMs` passes. Returns
 * whether the run has effects, and so may have an answer.
 */
export async function awaitEffects(deps: CaseDeps, eventListener: RunEventListener, run: Hex, withinMs: number): Promise<boolean> {
  for await (const { type } of streamEvents(deps.store, eventListener, { run, afterSeq: 0, signal: AbortSignal.timeout(withinMs) })) {
    if (!type.startsWith('effect.') && type !== 'run.ended' && type !== 'write.decided') continue
    const rows = await deps.store.effects(run)
    const loaded = rows.some(({ status }) => status === 'pending') ? await loadRunWithVersion(deps, run) : null
    const answers = loaded ? answerStepsOf(deps, loaded).map(({ step }) => step) : []
    const isAwaited = answers.some(({ after }) => rows.some(({ step, status }) => step === after && status === 'pending'))
    if (!isAwaited || answers.some(({ id }) => rows.some(({ step }) => step === id))) return rows.length > 0
  }
  return (await deps.store.effects(run)).length > 0
}

/**
 * Computes a run’s response to its webhook caller, if it has one. Effect rows are only stored after a quorum has signed, so their presence
 * shows that the response is attested, or that the write before it has its result.
 */
export async function answerOf(deps: CaseDeps, id: Hex): Promise<CallerAnswer | null> {
  const due = new Set((await deps.store.effects(id)).map(({ step }) => step))
  const loaded = await loadRunWithVersion(deps, id)
  if (!loaded || loaded.run.clearedMs !== null || !isPrepared(loaded)) return null
  for (const { step, answer } of answerStepsOf(deps, loaded).filter(({ step }) => due.has(step.id))) {
    const decided = await loadResultBefore(deps, id, loaded.bundle, step.id)
    const trace = (decided ? await stepsAfter(deps, loaded, decided) : await outcomeOf(deps, loaded)).traces[step.id]
    if (trace?.state === 'ok') return answer.of(step.config, trace.inputs)
  }
  return null
}

/** Says how far the write has come that a run’s response waits for. Returns null if no response of its workflow follows a write. */
export async function awaitedWriteOf(deps: CaseDeps, id: Hex): Promise<WriteProgress | null> {
  const loaded = await loadRunWithVersion(deps, id)
  if (!loaded) return null
  const writes = loaded.bundle.content.settlements.filter(({ node }) => answerStepsOf(deps, loaded).some(({ step }) => step.after === node))
  if (writes.length === 0) return null
  const [rows, events] = await Promise.all([deps.store.effects(id), deps.store.events(id, 0)])
  const write = writes.find(({ node }) => rows.some(({ step }) => step === node))
  const { reason, ...progress } = writeProgressOf(write, events, { isAttested: rows.length > 0, reason: loaded.run.reason })
  const rpcUrls = [...deps.chains.values()].flatMap(({ settings }) => settings.rpcUrls)
  return { ...progress, ...(reason && { reason: hideNodeHosts(reason, rpcUrls) }) }
}
