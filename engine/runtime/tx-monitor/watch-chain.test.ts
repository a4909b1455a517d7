import { expect, test, vi } from 'vitest'
import * as pauses from '../async/pause'
import * as relayers from '../relayer/former-relayers'
import { addressOf } from '../testing/stand-ins.fixture'
import * as incidents from './chain-incidents'
import * as pending from './pending-transactions'
import * as reorgs from './reorg'
import { watchChain } from './watch-chain'
import * as finality from './watch-finality'
import * as pace from './watch-pace'

test.each([
  ['a slow chain', 12_000, 'latest', 64n],
  ['a fast chain', 1_000, 'latest', 120n],
  ['a chain whose tag decides finality', 1_000, 'finalized', 0n],
])('for how many blocks after its last transaction %s is watched for a reorg', async (_, blockTimeMs, tag, blocks) => {
  let [number, polls] = [0n, 0]
  const head = () => ({ number, hash: number, parentHash: number - 1n })
  vi.spyOn(relayers, 'registerRelayer').mockResolvedValue([])
  vi.spyOn(reorgs, 'checkChainForReorg').mockResolvedValue(head())
  vi.spyOn(reorgs, 'resumeSettling').mockResolvedValue()
  vi.spyOn(finality, 'watchFinality').mockResolvedValue({ settling: 0 })
  vi.spyOn(pending, 'watchNonces').mockResolvedValue({ pendingCount: 0, hasGap: false })
  vi.spyOn(incidents, 'createStallDetector').mockReturnValue(() => null)
  vi.spyOn(incidents, 'createIncidentTracker').mockReturnValue({ end() {}, reportOutage() {} })
  vi.spyOn(pace, 'pollScheduleOf').mockReturnValue({ pauseMs: () => 0, leastMs: () => 0 })
  const stopped = new Promise((resolve) =>
    vi.spyOn(pauses, 'createPause').mockReturnValue({ take: async () => ++polls === 200 && resolve(watcher.stop()) }),
  )
  const store = {
    tryLead: async () => ({ lost: new Promise(() => {}), release: async () => {} }),
    openNonces: async () => [],
    openSettlements: async () => (polls === 0 ? [{}] : []),
  }
  const settings = { id: 'eip155:1', blockTimeMs, finality: { tag, confirmations: 2 }, gas: {} }
  const chain = {
    settings,
    relayer: addressOf(1),
    async head() {
      number++
      return head()
    },
  }
  const log = vi.fn()
  const watcher = watchChain({ store, log, clock: { monotonicMs: () => 0 } }, chain)
  await stopped
  expect([log.mock.calls[0], number - 1n]).toEqual([undefined, blocks])
})
