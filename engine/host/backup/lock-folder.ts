import { existsSync } from 'node:fs'
import path from 'node:path'
import { withLocalServiceUrls } from '../../cli/local-parts'
import { createPortAllocator, findLockHolder, lockDataDir, savePort } from '../supervisor/data-dir'
import { startPostgres } from '../supervisor/postgres/start-postgres'
import { killGroupsSync } from '../supervisor/processes'
import { startReaper } from '../supervisor/reaper'

/** Locks a data folder during `work`, which may start its embedded database. Both are released however the process ends. */
export async function withLockedFolder<T>(
  home: string,
  task: string,
  work: (startDatabase: () => Promise<string>) => Promise<T>,
): Promise<T> {
  const lock = lockDataDir(home, task)
  let pid: number | undefined
  const reaper = startReaper()
  let stop = async () => {}
  const releaseLock = () => {
    if (pid !== undefined) killGroupsSync([[pid, 'SIGQUIT']])
    reaper.close()
    lock.release()
  }
  process.once('exit', releaseLock)
  try {
    return await work(async () => {
      const onPid = (started: number | undefined) => {
        pid = started
        reaper.watch(pid === undefined ? [] : [[pid, 'INT']])
      }
      const preferredPort = await createPortAllocator(home)('postgres')
      const server = await startPostgres({ dir: path.join(home, 'postgres'), preferredPort, onPid })
      if (server.port !== preferredPort) savePort(home, 'postgres', server.port)
      // A server left behind by a killed supervisor may still be serving its engine.
      if (!server.reused || task === 'restore') stop = server.stop
      return server.url
    })
  } finally {
    await stop()
    process.off('exit', releaseLock)
    releaseLock()
  }
}

/**
 * Runs `work` with the URL of an installation’s database: `DATABASE_URL`, or the embedded Postgres of a running `phat start`. If the
 * installation is stopped, the embedded Postgres runs for the duration of the work.
 * @throws what `refuse` builds, if the data folder may be in use in another container
 */
export async function withDatabaseOf<T>(
  home: string,
  env: NodeJS.ProcessEnv,
  { task, refuse }: { task: string; refuse: (message: string, remedy: string) => Error },
  work: (databaseUrl: string) => Promise<T>,
): Promise<T> {
  const holder = findLockHolder(home)
  const url = holder && holder.task === undefined ? withLocalServiceUrls(env).DATABASE_URL : env.DATABASE_URL
  const lock = path.join(home, 'instance.json')
  // Processes of another container are not visible from here, and a second Postgres on the same files would corrupt them.
  if (!url && !holder && existsSync(lock))
    throw refuse(
      `${home} is in use in another container, or the process that used it was killed.`,
      `Run this command in that container. If nothing is running, remove ${lock}.`,
    )
  return url ? work(url) : withLockedFolder(home, task, async (startDatabase) => work(await startDatabase()))
}
