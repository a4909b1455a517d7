import { vi } from 'vitest'
import { Fault } from '../../../../bricks/kit'
import type { Http } from '../../../interfaces'
import { readerOf } from '../../../protocol/chain-watch/reader'
import { chainOverHttp } from '../../../protocol/observe/chain-reads'
import { createCachedChainReader } from '../../chain-triggers/cached-chain-reader'
import { createProofFetcher } from '../../chain-triggers/fetch-proofs'
import { createChainPoller } from '../../chain-triggers/poll-chain'
import { createRunStarter } from '../../chain-triggers/start-runs'
import type { RuntimeDeps } from '../../deps'
import { type DueWake, tick } from '../../scheduler/tick'
import { checkWake } from '../../scheduler/wake'
import { eventually } from '../../testing/requests.fixture'

/** Gives the scheduler and its wake checks one turn. `sinceMs` is the end of the last downtime. */
export async function pollSchedules(deps: RuntimeDeps, http: Http, sinceMs: number) {
  const wakes: DueWake[] = []
  await tick(deps, (wake) => wakes.push(wake), Math.max(sinceMs, deps.gaps?.at(-1)?.toMs ?? 0))
  for (const wake of wakes)
    await checkWake({ ...deps, http }, wake).catch((error: unknown) => {
      if (!(error instanceof Fault)) throw error
      deps.log(error.message)
    })
}

/** Polls a chain until its triggers have caught up, and starts the next run of each. */
export async function pollChain(deps: RuntimeDeps, http: Http, chain: string) {
  const readerOn = (id: string) => readerOf(chainOverHttp(http), id)
  const poller = createChainPoller(deps, createCachedChainReader(readerOn(chain)))
  for (let isBehind = true; isBehind; ) ({ isBehind } = await poller.pollOnce(new Set(), new Map()))

  // Beacon rounds are fetched in the background. Waiting for them keeps a sequence independent of the machine’s speed.
  const [request, onFetched] = [vi.fn(http.request), vi.fn()]
  const startNext = createRunStarter(deps, readerOn, chain, createProofFetcher(deps, { request }, onFetched))
  await startNext()
  if (request.mock.calls.length === 0) return
  await vi.waitUntil(() => onFetched.mock.calls.length === request.mock.calls.length, eventually)
  await startNext()
}
