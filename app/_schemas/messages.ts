import * as z from 'zod'
import { writeProgressSchema } from '@/engine/core'
import { hex32, timeMs } from './ids'

/**
 * Reply of `POST deployments/{id}/hook`. `repeated`: the message is a duplicate. `skipped`: its run ended immediately because another run
 * was active.
 */
export const messageSchema = z.object({
  id: hex32,
  runId: hex32,
  repeated: z.boolean(),
  skipped: z.boolean(),
  write: writeProgressSchema.optional().meta({ description: 'Present if the response waits for a write, and there is none yet.' }),
})

/**
 * `GET deployments/{id}/messages`: the newest webhook messages and their outcomes. `greeted` marks a ping, by which a sender only checks
 * that the endpoint exists. Messages refused for the same reason within a minute share one entry.
 */
export const messageListSchema = z.object({
  messages: z.array(
    z.object({
      outcome: z.enum(['started', 'repeated', 'skipped', 'greeted', 'refused']),
      code: z.string(),
      reason: z.string(),
      remedy: z.string(),
      runId: hex32.nullable(),
      times: z.int(),
      /** True for a test message that the owner sent from this app. */
      isTest: z.boolean(),
      atMs: timeMs,
    }),
  ),
  missing: z
    .array(z.enum(['unwritten', 'older']))
    .optional()
    .meta({
      description:
        'Why entries are missing; absent if none are. `unwritten`: recent entries are not in the database yet, because a write failed or stalled. `older`: only the newest entries are kept.',
    }),
})
export type MessageList = z.output<typeof messageListSchema>
export type ReceivedMessage = MessageList['messages'][number]
