import { applyMigrations } from '../adapters/prisma/migrate'
import { checkWorkersRole, provideWorkersRole } from '../adapters/prisma/workers-role'

/** What was done to a database so that it may be used. */
export interface ProvidedDatabase {
  /** Migrations applied now. */
  applied: number
  /** The workers’ own way in; undefined where the database’s user may not make one. */
  workersUrl: string | undefined
}

/** Brings a database up to date, and gives the workers a way of their own in when it is told their password, or checks the one they have. */
export async function provideDatabase(
  url: string,
  {
    migrationsDir,
    workersPassword,
    workersUrl,
  }: { migrationsDir: string; workersUrl?: string | undefined; workersPassword?: string | undefined },
): Promise<ProvidedDatabase> {
  const applied = await applyMigrations(url, { migrationsDir })
  if (workersUrl !== undefined) await checkWorkersRole(workersUrl, url)
  return { applied: applied.length, workersUrl: workersPassword === undefined ? undefined : await provideWorkersRole(url, workersPassword) }
}
