import path from 'node:path'
import { createPortAllocator, lockDataDir } from '../supervisor/data-dir'
import { startPostgres } from '../supervisor/postgres/start-postgres'
import { killGroupsSync } from '../supervisor/processes'

/** Keeps others from a data folder during some work, which may start its embedded database. However the process ends, both are let go. */
export async function borrowFolder<T>(home: string, task: string, work: (startDatabase: () => Promise<string>) => Promise<T>): Promise<T> {
  const lock = lockDataDir(home, task)
  let pid: number | undefined
  let stop = async () => {}
  const letGo = () => {
    if (pid !== undefined) killGroupsSync([[pid, 'SIGQUIT']])
    lock.release()
  }
  process.once('exit', letGo)
  try {
    return await work(async () => {
      const onPid = (started: number | undefined) => {
        pid = started
      }
      const port = await createPortAllocator(home)('postgres')
      const server = await startPostgres({ dir: path.join(home, 'postgres'), port, onPid })
      // One that a killed start left may still serve its engine.
      if (!server.reused || task === 'restore') stop = server.stop
      return server.url
    })
  } finally {
    await stop()
    process.off('exit', letGo)
    letGo()
  }
}
