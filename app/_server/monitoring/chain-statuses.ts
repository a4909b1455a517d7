import type { Health } from '@/app/_schemas'
import type { Engine } from '@/engine/server'

/**
 * Decides which chains are up, for the health check and the metrics. A chain is down while it does not respond, is stalled, its nodes are
 * behind, or a transaction is stuck. A read-only chain is listed only while it is down.
 */
export function chainStatusesOf({ chains, stalls, lags, blockingNonces }: Awaited<ReturnType<Engine['health']>>): Health['chains'] {
  const statuses = new Map<string, Health['chains'][number]>()
  const setDown = (id: string, name: string, problem: string, remedy: string) =>
    statuses.set(id, { id, name, state: 'down', problem, remedy })
  for (const { id, name } of chains) {
    const blocking = blockingNonces.find(({ chain }) => chain === id)
    if (blocking) setDown(id, name, blocking.message, blocking.remedy)
    else statuses.set(id, { id, name, state: 'up', problem: null, remedy: null })
  }
  for (const { id, name, problem, remedy } of [...stalls, ...lags]) setDown(id, name, problem, remedy)
  for (const { id, name, problem } of chains)
    if (problem !== undefined) setDown(id, name, problem, 'Check the log of phat start, or the chain’s RPC URL.')
  return [...statuses.values()]
}
