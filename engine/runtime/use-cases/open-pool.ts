import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { OpenPool, PoolSnapshot } from '../../interfaces'
import { readPool } from '../../protocol/settle/pool'
import type { CaseDeps } from './deps'

/** The pool is read at most this often, however many requests need it. */
const MAX_AGE_MS = 5_000
/** How long a caller waits for the chain before it gets the last snapshot. */
const MAX_WAIT_MS = 2_000

/** Creates a cached reader of the on-chain pool of bonded operators, if the installation has one configured. */
export function openPool(
  { chains, clock }: Pick<CaseDeps, 'chains' | 'clock'>,
  setting: { chain: string; address: Hex } | undefined,
  log: (message: string) => void,
): OpenPool {
  if (!setting) return { location: null, read: async () => null }
  const { chain: id, address } = setting
  let snapshot: PoolSnapshot | null = null
  let loadedMs = Number.NEGATIVE_INFINITY
  let isLoading = false
  let waiting: Promise<unknown> = Promise.resolve()

  async function load() {
    const chain = chains.get(id)
    if (!chain) throw new Error('The installation does not have this chain.')
    const { bondWei, members } = await readPool(async (call) => (await chain.call(call)) ?? '0x', address)
    snapshot = { chain: id, address, bondWei, members: new Set(members) }
  }

  function refresh() {
    isLoading = true
    const loaded = new AbortController()
    void load()
      .catch((error) => log(`Could not read the pool on ${id}: ${Fault.from(error).message}`))
      .finally(() => {
        isLoading = false
        loadedMs = clock.monotonicMs()
        loaded.abort()
      })
    waiting = clock.sleep(MAX_WAIT_MS, { signal: loaded.signal })
  }

  return {
    location: { chain: id, address },
    async read() {
      if (!isLoading && clock.monotonicMs() - loadedMs >= MAX_AGE_MS) refresh()
      await waiting
      return snapshot
    },
  }
}
