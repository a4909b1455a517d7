import type { Hex } from 'viem'
import type { CallerAnswer } from '../../../bricks/kit'
import { findBrick } from '../../workflow/compile/resolve'
import { isPrepared, withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import type { CaseDeps } from './deps'
import { type RunEventListener, streamEvents } from './stream-events'

/** Waits until a run has attempted an effect or has ended, or `withinMs` passes. Returns whether it has effects, and so may have an answer. */
export async function awaitEffects(deps: CaseDeps, eventListener: RunEventListener, run: Hex, withinMs: number): Promise<boolean> {
  for await (const { type } of streamEvents(deps.store, eventListener, { run, afterSeq: 0, signal: AbortSignal.timeout(withinMs) }))
    if (type.startsWith('effect.') || type === 'run.ended') break
  return (await deps.store.effects(run)).length > 0
}

/**
 * Computes a run’s response to its webhook caller, if it has one. Effect rows are only stored after a quorum has signed, so their presence
 * shows that the response is attested.
 */
export async function answerOf(deps: CaseDeps, id: Hex): Promise<CallerAnswer | null> {
  const due = new Set((await deps.store.effects(id)).map(({ step }) => step))
  const run = await deps.store.run(id)
  if (!run || run.clearedMs !== null) return null
  const loaded = await withVersion(deps, run)
  if (!isPrepared(loaded)) return null
  for (const step of loaded.bundle.content.plan.steps) {
    const answer = findBrick(deps.catalogue, step.brick, step.version)?.effect?.answer
    if (answer && due.has(step.id)) return answer.of(step.config, (await outcomeOf(deps, loaded)).traces[step.id]?.inputs ?? {})
  }
  return null
}
