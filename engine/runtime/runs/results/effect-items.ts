import type { EffectChange, NewOpenItem, RunChange, RunRecord } from '../../../interfaces'
import type { NewRunEvent } from '../../../protocol/record/events'
import { RUN_KINDS } from '../../../protocol/record/run-status'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { dependsOnWrite } from './write-results'

/** The API accepts slots up to 1,000,000, and those of reports stay below 512,000: 256 for each of at most 2,000 bricks. */
const FIRST_EFFECT_SLOT = 900_000
const RESEND_REMEDY = 'Fix the cause, then choose Send again on the run’s page.'

interface EffectResults {
  effects: readonly Pick<EffectChange, 'step' | 'status' | 'detail' | 'remedy'>[]
  events: readonly NewRunEvent[]
}

/**
 * Returns the change that opens an item for each given-up effect which no later run makes up for. That can happen long before or after the
 * run’s end, so each effect has a slot of its own. `advance_run` removes the item by its key when the effect succeeds.
 * `events` hold the codes of the failures, oldest first. With `isLastWrite`, a brick such as Only once counts the run’s effects as sent.
 */
export function itemsOfEffects(
  { run, bundle }: { run: Pick<RunRecord, 'kind'>; bundle: Pick<Bundle, 'content'> },
  { effects, events }: EffectResults,
  isLastWrite = false,
): Pick<RunChange, 'openItems' | 'itemScope'> {
  const openItems = bundle.content.plan.steps.flatMap(({ id }, index): NewOpenItem[] => {
    const effect = effects.find(({ step }) => step === id)
    if (effect?.status !== 'failed' || !(isLastWrite || RUN_KINDS[run.kind].hasOwnInput || dependsOnWrite(bundle, effect))) return []
    const texts = { reason: `“${id}” failed: ${effect.detail ?? ''}`, remedy: effect.remedy || RESEND_REMEDY }
    const codes = events.flatMap(({ type, data }) => (type === 'effect.failed' && data.node === id ? data.code : []))
    return [{ kind: 'trigger', slot: FIRST_EFFECT_SLOT + index, key: `effect/${id}`, cause: codes.at(-1) ?? 'effect_failed', ...texts }]
  })
  return openItems.length > 0 ? { openItems, itemScope: 'none' } : {}
}
