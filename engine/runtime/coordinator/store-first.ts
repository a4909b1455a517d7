import { zeroAddress } from 'viem'
import { dueEffects } from '../../attest/evaluate-tail'
import type { EffectRecord } from '../../world'
import { advanceRun } from '../runs/advance'
import { endRun, joinSentences } from '../runs/finish'
import type { AttestedRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { precedesSettlement } from '../runs/precedes-settlement'
import type { RuntimeWorld } from '../world'
import { attemptDueEffects, giveUp } from './effect'

const NOT_SETTLED = 'Nothing was written on chain.'
const EXPIRED = 'The reports expired before the upload succeeded.'

/**
 * Performs the effects of a run whose reports must wait for an upload, so that a chain never names content that is missing. The run fails
 * without a transaction if that upload is given up, or if the reports expire first.
 * Returns null if the reports may be sent. Otherwise, `wakeMs` is the time at which the run must be claimed again, or null.
 */
export async function storeFirst(world: RuntimeWorld, loaded: AttestedRun): Promise<{ wakeMs: number | null } | null> {
  const { store, clock, catalogue } = world
  const { run, bundle } = loaded
  const outcome = await outcomeOf(world, loaded)
  const steps = dueEffects(bundle, outcome.traces).filter((step) => precedesSettlement(catalogue, bundle, step))
  if (steps.length === 0 || outcome.reports.length === 0) return null
  const validUntilMs = Math.min(...outcome.reports.map(({ report }) => Number(report.validUntil)))
  const isMissing = ({ step, status }: EffectRecord) => steps.includes(step) && status !== 'done'

  const before = await store.effects(run.id)
  if (!before.some(isMissing)) return null
  const { nextMs } = clock.nowMs() > validUntilMs ? { nextMs: null } : await attemptDueEffects(world, loaded, before)
  const rows = await store.effects(run.id)
  const missing = rows.filter(isMissing)
  if (missing.length === 0) return null

  const failed = missing.filter(({ status }) => status === 'failed')
  if (failed.length === 0 && clock.nowMs() <= validUntilMs) {
    const reasons = missing.map(({ step, detail }) => `The settlement waits for “${step}”, which is being retried: ${detail}`)
    await advanceRun(world, { run: run.id, from: ['settling'], reason: joinSentences(reasons) })
    return { wakeMs: Math.min(nextMs ?? validUntilMs, validUntilMs + 1) }
  }
  const expired = failed.length === 0 ? missing.map(expire) : []
  const ended = [...failed, ...expired.map(({ effect }) => effect)]
  const reason = joinSentences([...ended.map(({ step, detail }) => `“${step}” failed: ${detail}`), NOT_SETTLED])
  const remedy = ended[0]?.remedy || 'Fix the cause, then choose Send again on the run’s page.'
  const change = expired.length > 0 ? { effects: expired.map(({ effect }) => effect), events: expired.map(({ event }) => event) } : {}
  await endRun(world, run, 'failed', { reason, code: 'upload_failed', remedy }, change)
  const isLeft = ({ step, status }: EffectRecord) => status === 'pending' && !ended.some((one) => one.step === step)
  return { wakeMs: rows.some(isLeft) ? clock.nowMs() : null }
}

/** Gives up an upload, because nothing on a chain would refer to its content. */
const expire = ({ step, tries, recipients, worker, detail, remedy }: EffectRecord) =>
  giveUp(
    { step, tries, recipients, worker: worker ?? zeroAddress },
    {
      code: 'upload_failed',
      message: joinSentences([detail, EXPIRED]),
      remedy: joinSentences([remedy, 'Deploy with a longer validity to let runs survive longer outages.']),
    },
  )
