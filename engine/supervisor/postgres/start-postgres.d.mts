/** A Postgres that runs. */
export interface Postgres {
  url: string
  port: number
  /** Whether it was found running. */
  reused: boolean
  stop(): Promise<void>
}

/** Starts the Postgres of a folder, or finds it running. */
export function startPostgres(options: {
  dir: string
  port?: number
  database?: string
  settings?: Record<string, string>
  /** Hears the process that is started, before it answers; undefined once it ended. */
  note?: (pid: number | undefined) => void
}): Promise<Postgres>
