import * as z from 'zod'
import { failoverSchema, monitorStatusSchema, monitorUrlSchema, restoreRecordSchema, reviewSectionSchema } from '@/engine/core'
import * as allow from '../access'
import { timeMs } from '../ids'
import { defineRoute } from '../route'

const reply = z.object({
  backupMs: timeMs.nullable().meta({ description: 'When the last complete backup was made.' }),
  monitor: monitorStatusSchema.nullable(),
  restore: restoreRecordSchema
    .extend({ review: z.array(reviewSectionSchema) })
    .nullable()
    .meta({ description: 'The restore that waits for an admin, with up to 500 names in each section. Null if none does.' }),
  failovers: z.array(failoverSchema).meta({ description: 'The failovers of the database that no admin has dismissed, oldest first.' }),
})
export type SafeguardsReply = z.output<typeof reply>

const adminRoute = { tag: 'Admin', reply, access: allow.admins } as const

/** The outside monitor, the last backup, and the review of a restore or a failover. */
export const safeguardRoutes = {
  getSafeguards: defineRoute('GET', 'operator/safeguards', {
    ...adminRoute,
    summary: 'Returns the time of the last backup, the state of the outside monitor, and what to review after a restore or a failover.',
  }),
  saveMonitor: defineRoute('PUT', 'operator/monitor', {
    ...adminRoute,
    summary: 'Pings an outside monitor’s URL, and saves it unless the ping fails. The URL is never returned.',
    body: z.strictObject({ url: monitorUrlSchema }),
    problems: ['monitor_refused'],
    audit: { title: 'Set the outside monitor', describe: ({ body }) => ({ detail: new URL(body.url).host }) },
  }),
  deleteMonitor: defineRoute('DELETE', 'operator/monitor', {
    ...adminRoute,
    summary: 'Stops the pings to the outside monitor, and deletes its URL.',
    problems: ['monitor_refused'],
    audit: { title: 'Remove the outside monitor' },
  }),
  confirmRestore: defineRoute('POST', 'operator/restore/confirm', {
    ...adminRoute,
    summary: 'Confirms that a restored copy replaces the original. This ends its hold, and resumes archiving and pings.',
    audit: { title: 'Confirm the restore' },
  }),
  dismissFailovers: defineRoute('POST', 'operator/failovers/dismiss', {
    ...adminRoute,
    summary: 'Dismisses the database’s failovers that were noticed until `noticedUntilMs`. This ends their findings and alerts.',
    body: z.strictObject({ noticedUntilMs: timeMs }),
    audit: { title: 'Dismiss failovers' },
  }),
} as const
