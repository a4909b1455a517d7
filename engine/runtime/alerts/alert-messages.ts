import type { Hex } from 'viem'
import { inOneLine } from '../../../bricks/kit/in-one-line'
import type { AlertRecord } from '../../adapters/prisma/store'
import { groupBy } from '../../protocol/agree/group-by'
import { cardOf } from '../../protocol/health/findings/finding'
import { HELD_PREFIX, holdRemedy } from '../../protocol/health/findings/run-problems'
import { deploymentOf } from '../../protocol/observe/destination-secret'
import { hashOf } from '../../protocol/observe/witness'
import type { Message } from './messenger'

// These limits keep a message, including the link at its end, within Discord’s 2,000 characters.
export const MAX_CAUSE_LENGTH = 900
export const MAX_REMEDY_LENGTH = 400
export const MAX_DIGEST_LINES = 10
export const MAX_DIGEST_LINE_LENGTH = 160

/** An alert that is due, and the name of its deployment. */
export interface NamedAlert {
  name: string
  alert: AlertRecord
}

/** Builds the message that reports an alert or its recovery. `appUrl` is the web app’s URL, or empty if that is unknown. */
export function alertMessage({ name, alert }: NamedAlert, appUrl: string): Message {
  const { deploymentId: deployment, subject, state, text, remedy, overText, sinceMs } = alert
  const isOver = state === 'over'
  const details = isOver ? inOneLine(overText) : `${fitInLine(text, MAX_CAUSE_LENGTH)} ${fitInLine(remedy, MAX_REMEDY_LENGTH)}`.trim()
  const title = titleOf({ name, alert })
  return {
    deployment,
    subject: title,
    text: `${title}\n${details}\n${appUrl}/deployments/${deployment}${alert.outage && !isOver ? `#${cardOf(subject)}` : ''}`,
    key: hashOf('phat.notice/1', { deployment, subject, sinceMs, isOver }),
  }
}

/** Combines several alerts into one message, with a line for each. */
export function digestMessage(alerts: readonly NamedAlert[], appUrl: string): Message {
  const open = alerts.filter(({ alert }) => alert.state !== 'over')
  const recoveries = alerts.filter(({ alert }) => alert.state === 'over')
  const lines = [...open.map((one) => `${titleOf(one)}. ${one.alert.text}`), ...recoveries.map(titleOf)]
    .slice(0, MAX_DIGEST_LINES)
    .map((line) => `- ${fitInLine(line, MAX_DIGEST_LINE_LENGTH)}`)
  const omitted = alerts.length - lines.length
  const subject = `Alerts: ${open.length} new, ${recoveries.length} recovered`
  const keys = alerts.map((one) => alertMessage(one, appUrl).key)
  return {
    deployment: alerts[0]?.alert.deploymentId ?? '0x',
    subject,
    text: [subject, ...lines, ...(omitted > 0 ? [`and ${omitted} more`] : []), `${appUrl}/deployments`].join('\n'),
    key: hashOf('phat.notices/1', keys),
  }
}

/** Returns the name of the value that an alert is about, or undefined if it is no hold. Alerts of earlier releases have only a brick’s id. */
export const heldNameOf = ({ subject, overText }: AlertRecord): string | undefined =>
  subject.startsWith(HELD_PREFIX) ? (/^“(.*)”/s.exec(overText)?.[1] ?? subject.slice(HELD_PREFIX.length)) : undefined

const MAX_NAME_LENGTH = 60
const MAX_HOLDS_LENGTH = 1_400
const shortNameOf = ({ alert }: NamedAlert): string => fitInLine(heldNameOf(alert) ?? '', MAX_NAME_LENGTH)

function holdLines(alerts: readonly NamedAlert[]): string[] {
  const groups = groupBy(alerts, ({ alert }) => `${alert.deploymentId} ${alert.state === 'over'}`)
  return [...groups.values()].flatMap((group) =>
    group
      .slice(0, 1)
      .map(
        (first) =>
          `${titleOf(first)}\n${first.alert.state === 'over' ? 'No longer held' : 'Held by the jump limit'}: ${group.map(shortNameOf).join(', ')}.`,
      ),
  )
}

/** Combines alerts about held values into as few messages as can name them all. Returns each message with its alerts. */
export function holdDigests<Alert extends NamedAlert>(alerts: readonly Alert[], appUrl: string): { alerts: Alert[]; message: Message }[] {
  const batches: Alert[][] = []
  for (const alert of alerts) {
    const last = batches.at(-1)
    if (last && holdLines([...last, alert]).join('\n').length <= MAX_HOLDS_LENGTH) last.push(alert)
    else batches.push([alert])
  }
  return batches.map((batch) => {
    if (batch[0] && batch.length === 1) return { alerts: batch, message: alertMessage(batch[0], appUrl) }
    const digest = digestMessage(batch, appUrl)
    const id = batch.every(({ alert }) => alert.deploymentId === digest.deployment) ? digest.deployment : undefined
    const remedy = batch.some(({ alert }) => alert.state !== 'over') ? holdRemedy(id ?? 'ID') : 'No action is needed.'
    return {
      alerts: batch,
      message: { ...digest, text: [...holdLines(batch), remedy, `${appUrl}/deployments${id ? `/${id}` : ''}`].join('\n') },
    }
  })
}

/** Builds the test message for a new alert channel, and returns it with the deployment that the channel belongs to, if any. */
export function testMessage({ deploymentId: owner, subject: place, sinceMs }: AlertRecord): { message: Message; deployment?: Hex } {
  const deployment = deploymentOf({ name: place })
  const about = deployment === null ? 'your deployments' : `the deployment ${deployment}`
  const text = `This is a test message from Phat Bricks. Alerts about ${about} will arrive here.`
  const key = hashOf('phat.greeting/1', { owner, place, atMs: sinceMs })
  return { message: { deployment: deployment ?? key, subject: 'Test message', text, key }, ...(deployment && { deployment }) }
}

const titleOf = ({ name, alert }: NamedAlert): string => `${alert.state === 'over' ? 'Recovered' : 'Alert'}: ${name}`

/** Fits a text into a part of one line. The text may quote an id or a source’s response. */
function fitInLine(text: string, maxLength: number): string {
  const line = inOneLine(text)
  const characters = [...line]
  return characters.length <= maxLength ? line : `${characters.slice(0, maxLength - 1).join('')}…`
}
