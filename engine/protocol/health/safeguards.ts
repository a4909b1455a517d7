import * as z from 'zod'

/** The state of the pings to an outside monitor. It omits the URL, with which anyone could silence the monitor. Times are Unix ms. */
export const monitorStatusSchema = z.object({
  /** `environment` means `PHAT_MONITOR_URL`, which takes precedence over an admin’s setting. */
  source: z.enum(['setting', 'environment']),
  host: z.string(),
  /** When the monitor last accepted a ping. */
  pingedMs: z.number().nullable(),
  /** When a ping was last sent or withheld. */
  checkedMs: z.number(),
  /** Why the last ping failed or was withheld, or null if it was accepted. */
  error: z.string().nullable(),
})

export type MonitorStatus = z.output<typeof monitorStatusSchema>

/** What protects an installation against its own loss. */
export interface Safeguards {
  /** When the last complete backup was made, in Unix ms, or null if none is recorded. */
  backupMs: number | null
  /** Null if no outside monitor is set. */
  monitor: MonitorStatus | null
}

/** The URL that an outside monitor wants to be pinged at. */
export const monitorUrlSchema = z
  .url({ protocol: /^https?$/, error: 'Use a full URL such as https://hc-ping.com/UUID.' })
  .max(2_000)
  .regex(/^https?:\/\/[^/@]+(\/|$)/i, 'Use a URL without a user name or password.')
