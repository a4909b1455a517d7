import * as z from 'zod'
import { ownerKeySchema } from '@/engine/core'
import { hex32, timeMs } from './ids'

/** Selects an alert channel: that of one deployment, or with `all` the default for deployments without their own. */
export const noticePlaceParams = z.object({ of: z.union([z.literal('all'), hex32]) })

const text = z.string().trim().max(2_000)

/** `PUT notices/{of}`: the delivery settings of the Notify brick. They are stored encrypted, and never returned. */
export const putNoticePlaceSchema = z.strictObject({
  channel: z.enum(['webhook', 'slack', 'discord', 'telegram', 'email']),
  url: text.exactOptional().meta({ description: 'Webhook, Slack and Discord.' }),
  token: text.exactOptional().meta({ description: 'Telegram: the bot’s token.' }),
  chat: text.exactOptional().meta({ description: 'Telegram.' }),
  server: text.exactOptional().meta({ description: 'E-mail: host and port.' }),
  security: z.enum(['starttls', 'tls', 'none']).exactOptional(),
  user: text.exactOptional(),
  password: text.exactOptional(),
  from: text.exactOptional(),
  to: z.array(text).max(20).exactOptional(),
})
export type PutNoticePlace = z.output<typeof putNoticePlaceSchema>

/** `PUT notices/{of}/threshold`. */
export const alertThresholdSchema = z.strictObject({
  failures: z.int().min(1).max(1_000).meta({ description: 'How many consecutive failed runs raise an alert.' }),
})

/** An alert channel, without its private settings. */
export const noticePlaceSchema = z.object({
  /** Null for the default channel. */
  deployment: hex32.nullable(),
  host: z.string(),
  updatedMs: timeMs,
  /** When the channel accepted the first message; null while that is pending or cannot be sent. */
  sentMs: timeMs.nullable(),
  /** Why it could not be sent. */
  problem: z.string().nullable(),
  /** How many consecutive failed runs raise an alert. */
  failures: z.int(),
  warning: z.string().optional().meta({ description: 'Only in the reply to PUT: its keys would travel unencrypted.' }),
})
export type NoticePlace = z.output<typeof noticePlaceSchema>
export const noticePlaceListSchema = z.object({ owner: ownerKeySchema, places: z.array(noticePlaceSchema) })
export const deletedNoticePlaceSchema = z.object({ deleted: z.boolean() })

/** An alert to a deployment’s owner. */
export const noticeSchema = z.object({
  /** The brick and source that the alert is about; empty for the deployment itself. */
  subject: z.string(),
  code: z.string(),
  text: z.string(),
  remedy: z.string(),
  sinceMs: timeMs,
  /** A change to a brick’s settings that fixes the problem. `null` removes a setting. */
  mend: z.object({ title: z.string(), node: z.string(), settings: z.record(z.string(), z.json()) }).nullable(),
  /** Why the last message about it could not be sent. */
  problem: z.string().nullable(),
})
export type DeploymentNotice = z.output<typeof noticeSchema>
