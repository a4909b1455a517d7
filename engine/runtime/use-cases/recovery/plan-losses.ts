import type { ActChange, NewRun, RecalledDeployment } from '../../../interfaces'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { formatTime } from '../../../protocol/deploy/format-time'
import { quorumOfTerms } from '../../../protocol/deploy/terms'
import { SETTINGS_LOST } from '../../../protocol/health/open-items'
import { lostWorkRun, triggerItem } from '../../../protocol/record/lost-work'
import { triggerOf } from '../../../protocol/schedule/due'
import { hashCiphertexts } from '../../../protocol/sealing/ciphertexts'
import { loadBundle } from '../../../workflow/bundle/migrate-bundle'
import { describeLostFilter } from '../../recovery/restore-item'
import { describeFailedMessages, lostMessagesRun, lostSinceMs, recalledWatermark } from '../../recovery/watermark'
import type { CaseDeps } from '../deps'
import type { RecoverableDeployment } from './recovery-cases'

/** What a transfer brings back besides the deployment, and what it cannot. */
export interface Losses {
  offer: Pick<RecoverableDeployment, 'repeatFromMs' | 'backfillFromMs' | 'lostSeals'>
  seals: NonNullable<ActChange['deployment']['seals']>
  /** From about when events are lost, if the nodes have no watermark to backfill from. */
  eventsLostMs?: number
  /** Names the messages that had failed before `repeatFromMs`, and says whether a filtered one is forgotten. */
  failures?: string
  /** From when a schedule’s paydays may have been missed. */
  paydaysFromMs?: number
}

/** Finds a version’s seals in the nodes’ answers, and the time from which its messages or events may have been lost. */
export async function planLosses(
  { store, catalogue }: CaseDeps,
  { deployment: { id }, signedAct, bundleText }: Pick<RecalledDeployment, 'deployment' | 'signedAct' | 'bundleText'>,
  terms: DeploymentTerms,
  answers: readonly RecalledDeployment[],
  existsHere: boolean,
): Promise<Losses> {
  const { sealed = [] } = terms
  const known = [...(await store.ciphertexts(id, sealed)), ...answers.flatMap(({ ciphertexts }) => ciphertexts ?? [])]
  const seals = sealed.flatMap((seal) => {
    const ciphertexts = known.find((one) => one.name === seal.name && hashCiphertexts(id, seal, one) === seal.hash)
    return ciphertexts ? [{ hash: seal.hash, ciphertexts }] : []
  })
  const lostSeals = sealed.flatMap(({ name, hash }) => (seals.some((one) => one.hash === hash) ? [] : name))
  const offer = lostSeals.length > 0 ? { lostSeals } : {}

  const { f } = quorumOfTerms(terms)
  const { content } = loadBundle(bundleText, catalogue, terms.bundleId)
  const { delivery, watch } = triggerOf(content, catalogue, id) ?? {}
  const sinceMs = lostSinceMs(answers, f, signedAct)
  if (delivery) {
    const failures = `${describeFailedMessages(answers, f)} ${describeLostFilter(content, catalogue)}`.trim()
    return { seals, offer: { ...offer, repeatFromMs: sinceMs }, failures }
  }
  if (!watch) return { seals, offer, paydaysFromMs: sinceMs }
  // A restored deployment has its own cursor, and the next block or threshold check replaces a missed one.
  if (existsHere || (watch?.kind !== 'event' && watch?.kind !== 'substrate-event')) return { seals, offer }
  if (recalledWatermark(answers, f) === undefined) return { seals, offer, eventsLostMs: sinceMs }
  return { seals, offer: { ...offer, backfillFromMs: sinceMs } }
}

/** Returns the run whose open item reports a transfer’s lost messages or events, if it has any. */
export function lostWorkOf({ offer: { repeatFromMs }, eventsLostMs, failures }: Losses, place: Parameters<typeof lostWorkRun>[0]) {
  if (repeatFromMs !== undefined) return lostMessagesRun(place, repeatFromMs, failures)
  if (eventsLostMs === undefined) return undefined
  return lostWorkRun(place, {
    code: 'events_dropped',
    reason: `Events that had not run by ${formatTime(eventsLostMs)} may be lost, up to the recovery. The nodes have no record of where to continue.`,
    remedy: 'Check these events in an explorer, and do their work another way.',
  })
}

/** Builds the open item of a deployment that is new on this installation. `lostSettingsCheck` removes it once nothing is missing. */
export function lostSettingsRun(place: Parameters<typeof lostWorkRun>[0]): NewRun {
  const why = {
    code: 'settings_lost',
    reason: 'The deployment was recovered from its nodes, which keep neither alert channels nor gas budgets.',
    remedy: 'Set both up again, which closes this item. Dismiss it if you want to do without one.',
  }
  return { ...lostWorkRun(place, why), openItems: [{ ...triggerItem(why), key: SETTINGS_LOST }] }
}
