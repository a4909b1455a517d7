import type { z } from 'zod'

/** A mistake in a brick’s settings, found when compiling. `path` names the config field. */
export interface ConfigIssue {
  code: string
  message: string
  severity?: 'error' | 'warning'
  path?: string
  port?: string
  /** The wire type as which the text at `path` is read, where the field does not say it: what is written is then read as people write that type. */
  wants?: string
  /** One click that repairs it: the config field and its new value, or the part of its text to be kept as a secret and the name for that. */
  fix?: { title: string; path: string } & ({ value: z.core.util.JSONType } | { secret: { from: number; to: number; name: string } })
}
