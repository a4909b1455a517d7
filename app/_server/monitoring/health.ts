import type { Health } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import packageJson from '@/package.json'
import { problemOf } from '../http/problem'
import { installation, isLocal } from '../installation'
import { chainStatusesOf } from './chain-statuses'
import { checkDiskSpace, type DiskSpace } from './disk-space'

type ComponentStatus = Health['database']

const UP: ComponentStatus = { state: 'up', problem: null, remedy: null }
const down = (problem: string, remedy: string): ComponentStatus => ({ state: 'down', problem, remedy })

/** Reports the status of each component. It never fails, and responds within seconds even if a component hangs. */
export async function getHealth(): Promise<Health> {
  const base = { version: packageJson.version, nowMs: Date.now(), local: isLocal() }
  try {
    const [report, diskSpace] = await Promise.all([installation().health(), checkDiskSpace(installation().settings.phatDir)])
    const { databaseProblem, instance } = report
    const database = databaseProblem
      ? down(databaseProblem.problem, databaseProblem.remedy)
      : report.database
        ? UP
        : down('The database is not responding.', 'Check the log of phat start, or the server that DATABASE_URL names.')
    // An unconfirmed restore leaves `state` alone, because scripts that restore and start wait for `up`.
    const restore = report.restore && down(report.restore.problem, report.restore.remedy)
    // So does a failover, after which everything works.
    const failover = report.failover && down(report.failover.problem, report.failover.remedy)
    const engine = restore && report.restore?.isHeld ? restore : engineOf(report)
    const dispatcher = report.dispatcher && dispatcherOf(report.dispatcher.problem)
    const disk = diskOf(diskSpace)
    const allChains = chainStatusesOf(report)
    const { evm: chains, substrate: substrateChains } = splitByFamily(allChains)
    const parts = [database, engine, dispatcher ?? UP, disk, ...allChains]
    const state = !report.database ? 'down' : parts.every((part) => part.state === 'up') ? 'up' : 'degraded'
    return {
      ...base,
      state,
      instance,
      database,
      engine: { ...engine, lastSeenMs: null },
      ...(dispatcher ? { dispatcher } : {}),
      ...(restore ? { restore } : {}),
      ...(failover ? { failover } : {}),
      chains,
      ...(substrateChains.length > 0 ? { substrateChains } : {}),
      disk,
    }
  } catch (error) {
    const { detail, remedy, code } =
      error instanceof Fault ? { detail: error.message, remedy: error.remedy, code: error.code } : problemOf(error)
    const part = down(detail, remedy)
    const database = code === 'database_down' ? part : UP
    const disk = diskOf({ freeBytes: null, problem: null })
    return { ...base, state: 'down', instance: null, database, engine: { ...part, lastSeenMs: null }, chains: [], disk }
  }
}

function engineOf({ database, engines }: { database: boolean; engines: number }): ComponentStatus {
  if (engines > 0) return UP
  return database
    ? down('No engine is running.', 'Start it with npx --no-install phat start. Runs that are due in the meantime start when it is back.')
    : down(
        'Engines cannot work while the database is down.',
        'Fix the database first. Runs that are due in the meantime start when it is back.',
      )
}

const dispatcherOf = (found: { problem: string; remedy: string } | null): ComponentStatus =>
  found ? down(found.problem, found.remedy) : UP

const diskOf = ({ freeBytes, problem }: DiskSpace): Health['disk'] => ({
  ...(problem === null
    ? UP
    : down(problem, 'Free some disk space. The database stops when the disk is full, and restarts automatically once there is space.')),
  freeBytes,
})
