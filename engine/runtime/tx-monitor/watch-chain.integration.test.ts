import { expect, test } from 'vitest'
import { feedWrite, rowGraph } from '../coordinator/queue.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { CHAIN, openStoredDeployments, RELAYER } from '../testing/stored-deployments.fixture'
import { watchChain } from './watch-chain'
import { FALLBACK_POLL_MS } from './watch-pace'

const { query, deploy, depsAt, addRun, addSettlement } = await openStoredDeployments()

test.each([
  ['a slow chain', 12_000, 'latest', 64],
  ['a fast chain', 1_000, 'latest', 120],
  ['a chain whose tag decides finality', 1_000, 'finalized', 0],
])('for how many blocks after its last transaction %s is watched for a reorg', async (_, blockTimeMs, tag, blocks) => {
  const { id } = await deploy(rowGraph(feedWrite))
  const run = await addRun(id, 'settling')
  await addSettlement(id, run, { status: 'broadcast' })
  let height = 0
  const chain = {
    settings: { id: CHAIN, blockTimeMs, finality: { tag, confirmations: 2 }, gas: {} },
    relayer: RELAYER,
    genesis: async () => idOf(1),
    nonce: async () => 0,
    head: async () => ({ number: BigInt(++height), hash: idOf(height), parentHash: idOf(height - 1), timeMs: 0 }),
  }
  let lastOpenHeight: number | undefined
  const logged = await new Promise((resolve) => {
    // The settlement ends during the first pause. The monitor is idle once it only waits for lost notifications.
    async function sleep(ms) {
      if (lastOpenHeight === undefined) await query('delete from settlement where run_id = $1', run)
      lastOpenHeight ??= height
      if (ms === FALLBACK_POLL_MS) resolve(watcher.stop())
    }
    const clock = { nowMs: () => 0, monotonicMs: () => 0, sleep }
    const watcher = watchChain(depsAt({ nowMs: 0 }, { clock, log: (message) => resolve(watcher.stop().then(() => message)) }), chain)
  })
  expect([logged, height - lastOpenHeight]).toEqual([undefined, blocks])
})
