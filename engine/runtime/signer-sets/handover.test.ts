import { expect, test } from 'vitest'
import type { EpochSeal } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { packRoster } from '../simulator/roster'
import { drawForEpoch } from './draw'
import { drawnSetOf } from './handover'

test('a signer set is matched to older terms if the newest terms need more workers than its epoch had', async () => {
  const workers = [0, 1, 2, 3, 4].map((index) => ({ index, city: 'Oslo', region: 'Europe', stakePha: 5_000, confidence: 1 }))
  const gatekeepers = [{ address: '0x01', signature: '0x02' }]
  const seal = { n: 7, randomness: '0xaa', blockNumber: 1n, blockHash: '0xaa', roster: packRoster(workers), gatekeepers } as EpochSeal
  const signedBy = (n: number) => ({ signedAct: { act: { terms: { committee: { n, minConfidence: 5 } } } } })
  const [newest, older] = [signedBy(7), signedBy(4)]
  const deps = {
    store: { epochSeals: async () => [seal], versions: async () => [newest, older] },
    roster: { seed: '0x01', size: 5 },
  } as unknown as RuntimeDeps

  const id = `0x${'11'.repeat(32)}` as const
  const { drawn } = drawForEpoch(deps, seal, older.signedAct.act.terms.committee, id)
  const members = drawn.map(({ index }) => ({ index, address: `0x${String(index).padStart(40, '0')}` as const }))
  const record = { version: 1, epoch: 7, members } as Parameters<typeof drawnSetOf>[2]
  const { set, terms } = await drawnSetOf(deps, { id, owner: '0x01', nonce: 0 }, record)
  expect(terms.committee.n).toBe(4)
  expect(set.signedAct).toBe(older.signedAct)
})
