import type { checkDatabaseHealth } from '../adapters/prisma/health-check'
import type { hasMembers, occupantsOf } from '../adapters/prisma/occupants'
import type { provideDatabase } from '../start/provide-database'

export interface Start {
  argv: string[]
  env: Record<string, string | undefined>
  /** The clone or the installed package. */
  root: string
  provideDatabase: typeof provideDatabase
  databaseTrouble: typeof checkDatabaseHealth
  occupantsOf: typeof occupantsOf
  hasMembers: typeof hasMembers
}

/** Starts every part and comes back when all are ready; they are kept up until this process is told to stop. */
export function supervise(start: Start): Promise<void>
