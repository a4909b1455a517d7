import type { EffectRecord } from '../../adapters/prisma/store'
import type { Outcome } from '../../protocol/attest/attestation'
import { isBlockedSkip } from '../../protocol/attest/tail-failures'

/** What a run’s effects mean for the run, once none of its reports is outstanding. */
export type EffectsVerdict =
  /** A first attempt is in progress, and nothing else has happened that later runs could build on. */
  | { kind: 'sending' }
  /** Only effects are outstanding. They may take hours, so the run stores its state and lets later runs start. */
  | { kind: 'waiting'; details: string[] }
  | { kind: 'done'; end: 'settled' | 'skipped'; details: string[] }
  /** Without `storesState`, the next run starts from the same state, so that an alert that reached nobody fires again. */
  | { kind: 'failed'; end: 'partly_settled' | 'failed'; details: string[]; code: string; remedy: string; storesState: boolean }

/**
 * Judges a run by its effects. `answers` lists the steps that respond to a webhook caller: they never fail, so they do not make a run
 * partly successful.
 */
export function judgeEffects(
  {
    kind,
    reason,
    code,
    remedy = '',
    reports,
    blockedFeeds,
  }: Pick<Outcome, 'kind' | 'reason' | 'code' | 'remedy' | 'blockedFeeds'> & { reports: readonly unknown[] },
  effects: readonly Pick<EffectRecord, 'step' | 'status' | 'tries' | 'detail' | 'remedy' | 'recipients'>[],
  answers: readonly string[],
): EffectsVerdict {
  const isSkip = kind === 'skip'
  const hasOwnResult = isSkip || reports.length > 0
  const pending = effects.filter(({ status }) => status === 'pending')
  if (pending.length > 0) {
    const details = pending.filter(({ tries }) => tries > 0).map(({ step, detail }) => `Retrying “${step}”: ${detail}`)
    return hasOwnResult || details.length > 0 ? { kind: 'waiting', details } : { kind: 'sending' }
  }
  const failed = effects.filter(({ status }) => status === 'failed')
  const done = effects.filter(({ status }) => status === 'done')
  const results = hasOwnResult ? [reason] : done.map(({ detail }) => detail)
  // The outcome has a code if a failed brick blocked some of the workflow’s writes or effects.
  if (failed.length === 0 && code !== undefined) {
    const end = isBlockedSkip({ kind, code, blockedFeeds }) ? 'failed' : 'partly_settled'
    return { kind: 'failed', end, details: results, code, remedy, storesState: true }
  }
  if (failed.length === 0) return { kind: 'done', end: isSkip ? 'skipped' : 'settled', details: results }
  const hasAcceptedRecipients = failed.some(({ recipients }) => recipients !== null && recipients.accepted.length > 0)
  const isPartial = !isSkip && (reports.length > 0 || hasAcceptedRecipients || done.some(({ step }) => !answers.includes(step)))
  return {
    kind: 'failed',
    end: isPartial ? 'partly_settled' : 'failed',
    details: [...failed.map(({ step, detail }) => `“${step}” failed: ${detail}`), ...results],
    code: 'effect_failed',
    remedy: failed[0]?.remedy || 'Fix the cause, then choose Send again on the run’s page.',
    storesState: isPartial || isSkip,
  }
}
