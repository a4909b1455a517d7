/**
 * Alerts about what an owner’s key does without its deployment’s approvers. Each has its own copy of the alert channel as it was before the
 * action, so a thief cannot suppress it by removing the channel.
 */

import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { AlertRecord, Store } from '../../adapters/prisma/store'
import { hashOf } from '../../protocol/observe/witness'
import { markProgress } from '../async/stuck-loops'
import { alertMessage } from './alert-messages'
import { isDue, keyOf, markAlertSent } from './alert-state'
import { recipientsOf, recordFailedAlert } from './failed-alert'
import { findAlertDestination, type MessengerDeps, sendNotification } from './messenger'

/** How long the alert is retried, and is shown on the deployment’s page. */
const ACTIVE_MS = 86_400_000
/** How long approvers see the action. */
const KEEP_MS = 30 * 86_400_000
const MAX_LISTED = 20

export type UnapprovedKind = 'runs' | 'items' | 'channel' | 'threshold'
type SendDeps = MessengerDeps & { store: Store; log(message: string): void; publicUrl?: string | undefined; localUrl?: string | undefined }

/** Builds the alert. `what` completes the sentence “The owner’s key …”, and actions with the same `key` share one alert. */
export const unapprovedAlert = (deploymentId: Hex, kind: UnapprovedKind, key: string, what: string, atMs: number): AlertRecord => ({
  deploymentId,
  subject: `@unapproved:${kind}:${key}`,
  state: 'new',
  code: 'unapproved_action',
  text: `The owner’s key ${what}.`,
  remedy: 'This needs no approvals. If the owner did not do it, have the approvers replace the key.',
  overText: '',
  mend: null,
  sinceMs: atMs,
  toldMs: null,
  tries: 0,
  nextMs: atMs,
  problem: null,
})

export const isUnapprovedAlert = ({ subject }: AlertRecord, kind?: UnapprovedKind): boolean =>
  subject.startsWith(`@unapproved:${kind ?? ''}`)

/** The copy of an alert’s channel is stored among the secrets, under an owner for whom no key exists. */
export const channelCopyOwnerOf = (alert: AlertRecord): Hex => hashOf('phat.channel-copy/1', keyOf(alert))

/** Picks the newest unapproved actions from a deployment’s alerts. */
export const listUnapprovedActions = (alerts: readonly AlertRecord[]): { atMs: number; text: string }[] =>
  alerts
    .filter((alert) => isUnapprovedAlert(alert))
    .map(({ sinceMs, text }) => ({ atMs: sinceMs, text }))
    .slice(-MAX_LISTED)
    .reverse()

/** Sends these alerts when they are due, even for a paused or closed deployment, and retires the old ones. */
export async function processUnapprovedAlerts(deps: SendDeps, alerts: readonly AlertRecord[], loop?: AbortSignal): Promise<void> {
  const { store, clock } = deps
  for (const alert of alerts.filter((one) => isUnapprovedAlert(one))) {
    markProgress(loop)
    const ageMs = clock.nowMs() - alert.sinceMs
    const sent = isDue(alert, clock.nowMs()) ? await send(deps, alert) : alert
    const next: AlertRecord = sent.state !== 'rest' && ageMs > ACTIVE_MS ? { ...sent, state: 'rest' } : sent
    if (alert.state === 'new' && next.state !== 'new')
      for (const { owner, name } of await store.secrets(channelCopyOwnerOf(alert))) await store.deleteSecret(owner, name)
    if (ageMs > KEEP_MS) await store.deleteAlert(alert)
    else if (next !== alert) await store.saveAlert(next)
  }
}

async function send(deps: SendDeps, alert: AlertRecord): Promise<AlertRecord> {
  const { store, clock } = deps
  const deployment = await store.deployment(alert.deploymentId)
  if (!deployment) return { ...alert, state: 'rest' }
  const { id, owner, name } = deployment
  const savedUrl = (await store.alertSettings(owner)).find(({ appUrl }) => appUrl)?.appUrl
  // Whoever saves a channel chooses its URL, so the alert about that must not link there.
  const appUrl = deps.publicUrl ?? (isUnapprovedAlert(alert, 'channel') ? null : savedUrl) ?? deps.localUrl ?? ''
  const message = alertMessage({ name, alert }, appUrl)
  const [former, current] = [
    { owner: channelCopyOwnerOf(alert), deployment: id },
    { owner, deployment: id },
  ]
  // The new channel gets one attempt, whose failure must not keep the alert from the former one.
  if (alert.tries === 0 && isUnapprovedAlert(alert, 'channel') && (await findAlertDestination(deps, former)))
    await sendNotification(deps, current, message).catch((error: unknown) => deps.log(`Alerts: ${Fault.from(error).message}`))
  return sendNotification(deps, former, message, recipientsOf([alert], message.key)).then(
    () => markAlertSent(alert, clock.nowMs()),
    (error: unknown) => recordFailedAlert(alert, message.key, Fault.from(error), clock.nowMs()),
  )
}
